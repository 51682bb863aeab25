/* Small programs for the tests of the tracer. `probe NAME ARGUMENT...` calls the function with that name. */
#include <arpa/inet.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

/* Prints the result of a call, or its error. */
#define SHOW(call) ({ long shown = (call); printf("%d: %ld %s\n", __LINE__, shown, shown < 0 ? strerror(errno) : ""); shown; })
#define ADDRESS(pointer) ((struct sockaddr *) (pointer))

extern char **arguments;
extern char bytes[1 << 20];
