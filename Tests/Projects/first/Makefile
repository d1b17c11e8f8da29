schema:
	ansible-playbook -i hosts site.yml --tags schema --ask-vault-pass
