---
- name: Prepare the nodes
  hosts: raspberries
  become: true
  gather_facts: false
  pre_tasks:
    - name: Refuse prod
      recovery_drills.guard.refuse_prod:
      tags: always
  tasks:
    - name: Configure containerd
      # Apart from the rest, because its restart ends every container, Docker's too.
      ansible.builtin.copy:
        src: containerd/
        dest: /
        mode: preserve
      notify: Restart containerd
    - name: Install the configuration and the units
      ansible.builtin.copy:
        src: node/
        dest: /
        mode: preserve
      notify: Restart the node's services
    - name: Describe the pod network
      ansible.builtin.template:
        src: "{{ item.src }}"
        dest: "{{ item.dest }}"
        mode: "0644"
      loop:
        - {src: pods.conflist.j2, dest: /etc/kubernetes/pods.conflist}
        - {src: pod-routes.service.j2, dest: /etc/systemd/system/pod-routes.service}
      notify: Restart the node's services
    - name: Install the control plane's units
      ansible.builtin.copy:
        src: control-plane/
        dest: /etc/systemd/system/
        mode: "0644"
      when: inventory_hostname in groups.control_plane
      notify: Restart the control plane
    - name: Make etcd's folder
      ansible.builtin.file:
        path: /var/lib/etcd/data
        state: directory
        mode: "0700"
      when: inventory_hostname in groups.control_plane
    - name: Start at boot only what belongs on this machine
      # Debian enables every server that it installs, and most of them are here only to be packed into images.
      ansible.builtin.shell: |
        set -eu
        for unit in {{ unwanted | join(' ') }}; do
          [ "$(systemctl is-enabled "$unit")" = masked ] || { systemctl mask --now --no-reload "$unit"; echo "$unit"; }
        done
        for unit in {{ wanted | join(' ') }}; do
          systemctl is-enabled --quiet "$unit" || { systemctl enable --no-reload "$unit"; echo "$unit"; }
        done
      vars:
        wanted: "{{ node_units + (control_plane_units if inventory_hostname in groups.control_plane else []) }}"
        unwanted: >-
          {{ ['postgresql', 'pgbouncer', 'redis-server']
             + ([] if inventory_hostname in groups.control_plane else ['etcd'])
             + ([] if inventory_hostname in groups.postgres else ['docker.socket', 'docker']) }}
      register: units
      changed_when: units.stdout != ''
    - name: Delete what the masked servers have written at their only start
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: [/var/lib/etcd, /var/lib/redis]
      when: inventory_hostname not in groups.control_plane
    - name: Apply the changes
      ansible.builtin.meta: flush_handlers
    - name: Build the pods' images
      ansible.builtin.command: build-images containerd {{ pod_images | join(' ') }}
      register: images
      changed_when: images.stdout != ''
  handlers:
    - name: Restart the control plane
      ansible.builtin.shell: systemctl daemon-reload && systemctl restart {{ control_plane_units | join(' ') }}
      changed_when: true
    - name: Restart containerd
      # Docker would not notice that its containers are gone.
      ansible.builtin.shell: |
        set -eu
        systemctl daemon-reload
        systemctl restart containerd
        if systemctl is-active --quiet docker; then systemctl restart docker; fi
      changed_when: true
    - name: Restart the node's services
      ansible.builtin.shell: systemctl daemon-reload && systemctl restart {{ node_units | difference(['containerd']) | join(' ') }}
      changed_when: true
  vars:
    node_units: [pod-routes, containerd, kubelet, kube-proxy]
    control_plane_units: [etcd, kube-apiserver, kube-controller-manager, kube-scheduler]

- name: Make the folders of the node-local volumes
  hosts: storage
  become: true
  gather_facts: false
  pre_tasks:
    - name: Refuse prod
      recovery_drills.guard.refuse_prod:
      tags: always
  tasks:
    - name: Make one for each volume of the pool
      ansible.builtin.command:
        cmd: install -d -o 1000 -g 1000 {{ range(1, count | int + 1) | map('regex_replace', '^', '/mnt/volumes/local-') | join(' ') }}
        creates: /mnt/volumes/local-{{ count }}
      vars:
        count: "{{ (lookup('ansible.builtin.file', '../bootstrap/values.yaml') | from_yaml).volumes }}"
