# Patches and reboots Debian hosts in turn, each once Quorumwatch approves it. Keep quorumwatch-reboot beside this file.
# It stops at the first host that fails, which then stays reserved for up to an hour.
- name: Patch and reboot hosts in turn
  hosts: all
  serial: 1
  any_errors_fatal: true
  become: true
  gather_facts: false
  vars:
    quorumwatch_url: https://monitor.example.org:9745
    # A file on the controller with the agent's http.reserve-token-file.
    quorumwatch_token_file: reserve.token
    # The shell command that moves each cluster's leader, whose name is $1. Patroni needs one:
    #   orders: patronictl -c /etc/patroni/orders.yml switchover --leader "$1" --force
    quorumwatch_handovers: {}
    quorumwatch_directory: /etc/quorumwatch
    quorumwatch_environment:
      QUORUMWATCH_URL: "{{ quorumwatch_url }}"
      TOKEN_FILE: "{{ quorumwatch_directory }}/reserve.token"
      HANDOVER_DIRECTORY: "{{ quorumwatch_directory }}/handover.d"
      HOLDER: "{{ quorumwatch_holder }}"
      CLUSTERS: "{{ quorumwatch_clusters | default([]) | join(',') }}"
      RESERVE_FOR: 1h
      WAIT_SECONDS: "1800"

  tasks:
    - name: Choose a holder that no other run has
      ansible.builtin.set_fact:
        quorumwatch_holder: "ansible-{{ 1000000000 | random }}"

    - name: Create the directory for the handovers
      ansible.builtin.file:
        path: "{{ quorumwatch_directory }}/handover.d"
        state: directory
        mode: "0755"

    - name: Copy the token
      ansible.builtin.copy:
        src: "{{ quorumwatch_token_file }}"
        dest: "{{ quorumwatch_directory }}/reserve.token"
        mode: "0600"
      diff: false

    - name: Write the handovers
      ansible.builtin.copy:
        content: "#!/bin/sh\n{{ quorumwatch_handovers[item] }}\n"
        dest: "{{ quorumwatch_directory }}/handover.d/{{ item }}"
        mode: "0700"
      loop: "{{ quorumwatch_handovers | list }}"

    - name: Reserve the host and hand over its leaders
      ansible.builtin.script: quorumwatch-reboot reserve
      environment: "{{ quorumwatch_environment }}"

    - name: Install the updates
      ansible.builtin.apt:
        update_cache: true
        upgrade: safe

    - name: See whether they need a reboot
      ansible.builtin.stat:
        path: /run/reboot-required
      register: reboot_required

    - name: Check again, because the updates took time and restarted services
      ansible.builtin.script: quorumwatch-reboot reserve
      environment: "{{ quorumwatch_environment }}"
      when: reboot_required.stat.exists

    - name: Reboot
      ansible.builtin.reboot:
      when: reboot_required.stat.exists

    - name: Release the host and wait until its members serve
      ansible.builtin.script: quorumwatch-reboot release
      environment: "{{ quorumwatch_environment }}"
