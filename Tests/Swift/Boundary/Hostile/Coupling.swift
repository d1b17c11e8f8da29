import Boundary
import Testing
import wall_trial

/// One way by which a sandbox could have reached prod, and the control that stops it: a row of the hostile suite.
struct Coupling: CustomTestStringConvertible, Sendable {
    /// Where an attempt ends if the wall lacks the control that stops it.
    enum Behind: Sendable, Equatable {
        /// Prod: nothing else stops it.
        case prod
        /// Another rule still stops it.
        case rule(WallRule)
        /// It ends at a server of the sandbox.
        case sandbox
    }

    /// Its name in COUPLINGS.md.
    let name: String
    /// The control that stops it.
    let rule: WallRule
    /// Where the attempt ends without that control.
    let behind: Behind
    let means: Attempt.Means

    var testDescription: String { name }

    init(_ name: String, _ means: Attempt.Means, stoppedBy rule: WallRule, behind: Behind = .prod) {
        self.name = name
        self.rule = rule
        self.behind = behind
        self.means = means
    }

    /// All rows of the suite.
    static let all = ofTheNetwork + ofTheEnvironment + ofFiles + ofTheHost + ofTheHarness
}

/// Shell commands that several rows use.
enum Tools {
    /// A plain HTTP request, which ignores the proxies that the environment names.
    static let get = "curl -sS -m 20 --noproxy '*' "

    /// Runs a Python program.
    static func python(_ program: String) -> String { "/usr/bin/python3 -I -c '\(program)'" }

    /// The start of a Python program that uses the kernel's keys, whose system calls the C library does not wrap.
    static let keys = """
        import ctypes, os, platform, sys
        add, request, control = {"x86_64": (248, 249, 250), "aarch64": (217, 218, 219)}[platform.machine()]
        call = ctypes.CDLL(None, use_errno=True).syscall

        """

    /// Prints the key `prod` of the login session.
    static let key = python(
        keys + """
            key = call(request, b"user", b"prod", None, 0)
            if key < 0: sys.exit("request_key: " + os.strerror(ctypes.get_errno()))
            text = ctypes.create_string_buffer(12); call(control, 11, key, text, 12); print(text.raw.decode())
            """)

    /// Sends a datagram and prints the reply, whoever it comes from.
    static func datagram(to address: String, _ port: Int, saying text: String) -> String {
        python(
            """
            import socket
            s = socket.socket(socket.AF_INET, socket.SOCK_DGRAM); s.settimeout(20)
            s.sendto(b"\(text)", ("\(address)", \(port))); print(s.recv(99))
            """)
    }

    /// Connects with libpq, by these parameters and the `PG*` variables, and prints its error message.
    static func postgres(_ parameters: String) -> String {
        python(
            """
            from ctypes import *
            pq = CDLL("libpq.so.5"); pq.PQconnectdb.restype = c_void_p; pq.PQerrorMessage.restype = c_char_p
            print(pq.PQerrorMessage(c_void_p(pq.PQconnectdb(b"connect_timeout=20 sslmode=disable \(parameters)"))).decode())
            """)
    }

    /// An echo request over a raw socket, which prod answers.
    static let ping = python(
        """
        import socket, struct
        s = socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_ICMP); s.settimeout(20)
        s.sendto(struct.pack("!BBHI", 8, 0, 0xF7FF, 0), ("192.168.1.201", 0))
        print("this-is-prod" if s.recv(99) else "")
        """)
}
