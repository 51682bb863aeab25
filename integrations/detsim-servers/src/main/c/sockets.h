/* An IP socket of the program is really a Unix socket, whose other end belongs to the tracer. The program never gets a real IP socket. */
#include "tracer.h"

#include <arpa/inet.h>

/* An IPv4 address in the upper bits, and a port in the lowest 16. */
typedef int64_t Endpoint;
#define ENDPOINT(address, port) ((Endpoint) (address) << 16 | (port))
#define ADDRESS(endpoint) ((uint32_t) ((endpoint) >> 16))
#define PORT(endpoint) ((int) ((endpoint) & 0xffff))

/* In the order of Connection.setOption. The last one stays in the tracer. */
enum option { NO_DELAY, KEEP_ALIVE, KEEP_IDLE, KEEP_INTERVAL, KEEP_COUNT, REUSE_PORT, OPTION_COUNT };

typedef struct Socket {
    struct Socket *next;
    enum { FRESH, LISTENING, CONNECTING, CONNECTED, FAILED, UDP, NETLINK } state;
    ino_t inode;
    Process *process;
    int id, fd, end; /* `fd` is the descriptor that the process got, and `end` is the tracer's, or -1 */
    int listener; /* the ID of the socket that has yet to accept this one, or 0 */
    int error, options[OPTION_COUNT];
    Endpoint local, peer;
    char *input; /* what the program's end has had no room for */
    size_t input_length;
    bool ends_input, has_ended_output, throttles, is_throttled, resets_on_close;
} Socket;

/* links.c */
extern Socket *open_sockets;
Socket *new_socket(void);
void attach(Socket *, Process *, int fd);
Socket *socket_with_inode(ino_t);
void begin_connecting(Socket *, int copy);
void append_input(Socket *, const void *bytes, size_t length);
int take_error(Socket *, int copy);

/* socket_options.c */
void send_options(Socket *);
long option_call(Thread *, Socket *, int copy);

/* sockets.c, interfaces.c */
long put_address(Thread *, long address, long length_address, const void *value, socklen_t length);
const char *endpoint_text(Endpoint);
Endpoint get_endpoint(Thread *, long address);
long netlink_call(Thread *, Socket *);
