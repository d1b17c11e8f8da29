- hosts: all
  gather_facts: false
  tasks:
    - ansible.builtin.ping:
    - ansible.builtin.shell: {cmd: 'mkdir /srv/notes && for n in $(seq 20); do echo $n >/srv/notes/old$n.txt; done', creates: /srv/notes}
