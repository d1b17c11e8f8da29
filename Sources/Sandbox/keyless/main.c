// keyless [--machine] COMMAND...: runs a command that, like all it starts, can neither use the kernel's keyrings, nor call socket()
// for AF_VSOCK, nor type into its terminal.
//
// The kernel keeps keys, such as Kerberos tickets and tokens of aws-vault, for each login session and each user. A
// process inherits its parent's session, and any process with the same uid can read a key whose number it knows
// (keyrings(7)). Asking for a missing key can start a program on the host (request_key(2)). No namespace isolates
// keyrings, so these system calls are refused.
//
// No namespace isolates AF_VSOCK either, which leads to the hypervisor and to the host itself (vsock(7)). io_uring can
// still make such a socket (docs/reference/isolation.md).
//
// `drillctl shell` has the operator's own terminal. What is typed into that by ioctl(2) is run by the operator's shell, outside the
// sandbox, as soon as this one has ended (ioctl_tty(2), TIOCSTI; ioctl_console(2), TIOCLINUX).
//
// --machine is for a container machine, and needs root of a user namespace. It leaves sudo working, and answers as a
// kernel without keyrings does, which is the only refusal that runc accepts.
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#ifdef __linux__
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stddef.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#if defined(__aarch64__)
#define OURS AUDIT_ARCH_AARCH64
#else
#define OURS AUDIT_ARCH_X86_64
#endif
#define X32 0x40000000  // added to the numbers of x86-64's other set of calls
#define LOAD(field) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field))
#define WHEN(comparison, value, yes, no) BPF_JUMP(BPF_JMP | comparison | BPF_K, value, yes, no)

// The filter for seccomp(2). The last two numbers of WHEN are how many lines to skip if the comparison is true, and if
// it is false. 32-bit programs use other system call numbers, so all their calls are refused.
static int refuse(int machine) {
    struct sock_filter lines[] = {
        LOAD(arch),
        WHEN(BPF_JEQ, OURS, 0, 13),
        LOAD(nr),
        WHEN(BPF_JGE, X32, 11, 0),
        WHEN(BPF_JEQ, SYS_add_key, 11, 0),
        WHEN(BPF_JEQ, SYS_request_key, 10, 0),
        WHEN(BPF_JEQ, SYS_keyctl, 9, 0),
        WHEN(BPF_JEQ, SYS_ioctl, 3, 0),
        WHEN(BPF_JEQ, SYS_socket, 0, 5),
        LOAD(args[0]),
        WHEN(BPF_JEQ, AF_VSOCK, 4, 3),
        LOAD(args[1]),
        WHEN(BPF_JEQ, TIOCSTI, 2, 0),
        WHEN(BPF_JEQ, TIOCLINUX, 1, 0),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | (machine ? ENOSYS : EPERM)),
    };
    struct sock_fprog filter = {sizeof lines / sizeof *lines, lines};
    if (!machine && prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)) return -1;
    return prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter);
}
#else
static int refuse(int machine) { return (void)machine, 0; }
#endif

int main(int count, char **words) {
    int machine = count > 1 && !strcmp(words[1], "--machine");
    count -= machine, words += machine;
    if (count < 2) return fputs("usage: keyless [--machine] COMMAND...\n", stderr), 64;
    if (refuse(machine)) return fprintf(stderr, "keyless: the kernel takes no filter: %s\n", strerror(errno)), 126;
    execvp(words[1], words + 1);
    return fprintf(stderr, "keyless: %s: %s\n", words[1], strerror(errno)), 127;
}
