/* Socket options. Those that a peer can notice go to the simulated connection. */
#include "sockets.h"

#include <netinet/tcp.h>

static const struct { int level, name, initial; } OPTIONS[OPTION_COUNT] = {
    [NO_DELAY] = {IPPROTO_TCP, TCP_NODELAY, 0},
    [KEEP_ALIVE] = {SOL_SOCKET, SO_KEEPALIVE, 0},
    [KEEP_IDLE] = {IPPROTO_TCP, TCP_KEEPIDLE, 7200},
    [KEEP_INTERVAL] = {IPPROTO_TCP, TCP_KEEPINTVL, 75},
    [KEEP_COUNT] = {IPPROTO_TCP, TCP_KEEPCNT, 9},
    [REUSE_PORT] = {SOL_SOCKET, SO_REUSEPORT, 0},
};

static void send_option(Socket *s, int option) {
    bool is_relayed = option != REUSE_PORT && (s->state == CONNECTING || s->state == CONNECTED);
    if (is_relayed) send_frame((struct frame){OPTION, s->id, .a = s->options[option], .c = option}, NULL);
}

void send_options(Socket *s) {
    for (int option = 0; option < OPTION_COUNT; option++) {
        if (s->options[option]) send_option(s, option);
    }
}

static long put_number(Thread *t, int value) {
    return put_address(t, t->arg[3], t->arg[4], &value, sizeof value);
}

static long set_relayed(Thread *t, Socket *s, int option) {
    int value = GET(t, t->arg[3], int);
    if (OPTIONS[option].initial && (value < 1 || value > (option == KEEP_COUNT ? INT8_MAX : INT16_MAX))) return -EINVAL;
    s->options[option] = value;
    send_option(s, option);
    return 0;
}

/* The other options only tune performance, except TCP_USER_TIMEOUT, which the manual lists as a limit. */
static long set_other(Thread *t, Socket *s, int level, int name) {
    if (level != SOL_SOCKET) return 0;
    if (name == SO_LINGER) {
        struct linger linger = GET(t, t->arg[3], struct linger);
        s->resets_on_close = linger.l_onoff && !linger.l_linger;
    }
    return name == SO_RCVTIMEO || name == SO_SNDTIMEO || name == SO_REUSEADDR || name == SO_LINGER ? KERNEL : 0;
}

/* Only the state and the segment size are known. */
static long put_info(Thread *t, Socket *s, int copy) {
    enum { SEGMENT_BYTES = 1448 };
    struct pollfd ended = {.fd = copy, .events = POLLRDHUP};
    poll(&ended, 1, 0);
    struct tcp_info info = {.tcpi_state = TCP_CLOSE, .tcpi_snd_mss = SEGMENT_BYTES, .tcpi_rcv_mss = SEGMENT_BYTES};
    if (s->state == LISTENING) info.tcpi_state = TCP_LISTEN;
    if (s->state == CONNECTING) info.tcpi_state = TCP_SYN_SENT;
    if (s->state == CONNECTED && !(ended.revents & POLLHUP)) {
        info.tcpi_state = ended.revents ? TCP_CLOSE_WAIT : s->has_ended_output ? TCP_FIN_WAIT2 : TCP_ESTABLISHED;
    }
    return put_address(t, t->arg[3], t->arg[4], &info, MIN(sizeof info, GET(t, t->arg[4], socklen_t)));
}

static long get_other(Thread *t, Socket *s, int copy, int level, int name) {
    if (level == IPPROTO_TCP && name == TCP_INFO) return put_info(t, s, copy);
    if (level != SOL_SOCKET) return -ENOPROTOOPT;
    switch (name) {
    case SO_ERROR: return put_number(t, take_error(s, copy));
    case SO_DOMAIN: return put_number(t, AF_INET);
    case SO_PROTOCOL: return put_number(t, IPPROTO_TCP);
    case SO_ACCEPTCONN: return put_number(t, s->state == LISTENING);
    case SO_RCVBUF: return put_number(t, 1 << 17);
    case SO_TYPE: case SO_SNDBUF: case SO_RCVTIMEO: case SO_SNDTIMEO: case SO_REUSEADDR: case SO_LINGER: return KERNEL;
    default: return -ENOPROTOOPT;
    }
}

/* `s` is NULL for a Unix socket. */
long option_call(Thread *t, Socket *s, int copy) {
    int level = t->arg[1], name = t->arg[2];
    bool sets = t->call == SYS_setsockopt;
    if (!sets && level == SOL_SOCKET && name == SO_PEERCRED) {
        return put_address(t, t->arg[3], t->arg[4], &(struct ucred){FIRST_ID, USER_ID, USER_ID}, sizeof(struct ucred));
    }
    if (!s) return KERNEL;
    for (int option = 0; option < OPTION_COUNT; option++) {
        if (OPTIONS[option].level != level || OPTIONS[option].name != name) continue;
        return sets ? set_relayed(t, s, option) : put_number(t, s->options[option] ?: OPTIONS[option].initial);
    }
    return sets ? set_other(t, s, level, name) : get_other(t, s, copy, level, name);
}
