/**
 * Python script that delays a program's fsync and fdatasync calls with seccomp_unotify(2), which needs no privileges.
 * Node cannot make these system calls, Go programs bypass LD_PRELOAD, and strace injects only one fixed delay.
 *
 * Arguments: the suffix of the log files, then the program. Without arguments, the script checks kernel support and
 * prints the interpreter's path. On descriptor 3 it writes the id of each sync of a log file and reads `ID DELAY_MS`.
 * `open 0` lets syncs pass undelayed until `ask 0`, and `free 0` ends the delays in progress. The
 * delaying process exits when that descriptor closes.
 */
export const SYNC_GATE_SCRIPT = String.raw`
import ctypes, fcntl, os, select, signal, struct, sys, time

LAB, RECEIVE, SEND, CONTINUE = 3, 0xC0502100, 0xC0182101, 1
NO_NEW_PRIVS, SET_FILTER, NEW_LISTENER = 38, 1, 8
LOAD, IF_EQUAL, RETURN, NOTIFY, ALLOW = 0x20, 0x15, 0x06, 0x7FC00000, 0x7FFF0000
ARCH, SECCOMP, FSYNC, FDATASYNC = {
    "x86_64": (0xC000003E, 317, 74, 75),
    "aarch64": (0xC00000B7, 277, 82, 83),
}[os.uname().machine]

def listen():
    rules = [
        (LOAD, 0, 0, 4), (IF_EQUAL, 0, 3, ARCH),
        (LOAD, 0, 0, 0), (IF_EQUAL, 2, 0, FSYNC), (IF_EQUAL, 1, 0, FDATASYNC),
        (RETURN, 0, 0, ALLOW), (RETURN, 0, 0, NOTIFY),
    ]
    code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *rule) for rule in rules))
    program = struct.pack("HP", len(rules), ctypes.addressof(code))
    libc = ctypes.CDLL(None, use_errno=True)
    libc.prctl(*map(ctypes.c_long, (NO_NEW_PRIVS, 1, 0, 0, 0)))
    listener = libc.syscall(*map(ctypes.c_long, (SECCOMP, SET_FILTER, NEW_LISTENER)), program)
    if listener < 0:
        sys.exit("seccomp: " + os.strerror(ctypes.get_errno()))
    return listener

def receive(listener):
    notice = bytearray(80)
    fcntl.ioctl(listener, RECEIVE, notice)
    sync, thread, descriptor = struct.unpack_from("QI20xQ", notice)
    return sync, os.readlink("/proc/%d/fd/%d" % (thread, descriptor))

def release(listener, sync):
    fcntl.ioctl(listener, SEND, struct.pack("QqiI", sync, 0, 0, CONTINUE))

def serve(listener, suffix):
    asks, unread, began, due = True, b"", {}, {}
    while True:
        wait = max(0, min(due.values()) - time.monotonic()) if due else None
        ready = select.select([listener, LAB], [], [], wait)[0]
        if LAB in ready:
            part = os.read(LAB, 4096)
            if not part:
                return
            *lines, unread = (unread + part).split(b"\n")
            for word, ms in map(bytes.split, lines):
                if word.isdigit():
                    due[int(word)] = began.pop(int(word)) + float(ms) / 1000
                elif word == b"free":
                    due = dict.fromkeys(due, 0)
                else:
                    asks = word == b"ask"
        try:
            if listener in ready:
                sync, path = receive(listener)
                if asks and path.endswith(suffix):
                    began[sync] = time.monotonic()
                    os.write(LAB, b"%d\n" % sync)
                else:
                    release(listener, sync)
            for sync in [sync for sync in due if due[sync] <= time.monotonic()]:
                del due[sync]
                release(listener, sync)
        except (FileNotFoundError, InterruptedError):
            pass  # A signal ended the call.

def check(listener):
    if os.fork() == 0:
        os.close(listener)
        try:
            os.fsync(1)
        finally:
            os._exit(0)
    release(listener, receive(listener)[0])
    os.wait()
    print(sys.executable)

listener = listen()
if len(sys.argv) == 1:
    check(listener)
elif os.fork() == 0:
    os.close(2)
    serve(listener, sys.argv[1])
else:
    os.close(listener)
    os.close(LAB)
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    os.execv(sys.argv[2], sys.argv[2:])
`;
