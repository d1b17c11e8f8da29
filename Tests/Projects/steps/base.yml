- hosts: all
  become: true
  gather_facts: false
  tasks:
    - ansible.builtin.copy: {src: base, dest: /srv}
    - name: Leave a new number, a large program of an image, and a file of the operator's
      ansible.builtin.shell: |
        cp /proc/sys/kernel/random/uuid /srv/build
        head -c 2M /dev/urandom | install -D /dev/stdin /var/lib/containerd/image/program
    - ansible.builtin.fetch: {src: /srv/build, dest: ~/build, flat: true}
