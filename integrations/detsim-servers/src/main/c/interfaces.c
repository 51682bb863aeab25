/* Answers the netlink requests behind getifaddrs(3). A node has the interfaces lo and eth0. Any other list is empty. */
#include "sockets.h"

#include <linux/rtnetlink.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <stddef.h>

enum { LOOPBACK_INDEX = 1, ETHERNET_INDEX };

static void add_message(Socket *s, struct nlmsghdr header, const void *body, size_t length) {
    header.nlmsg_len = sizeof header + length;
    append_input(s, &header, sizeof header);
    append_input(s, body, length);
}

static void add_link(Socket *s, struct nlmsghdr header, int index) {
    bool is_loopback = index == LOOPBACK_INDEX;
    struct { struct ifinfomsg info; struct rtattr attribute; char name[8]; } link = {
        {.ifi_type = is_loopback ? ARPHRD_LOOPBACK : ARPHRD_ETHER, .ifi_index = index,
         .ifi_flags = IFF_UP | IFF_RUNNING | (is_loopback ? IFF_LOOPBACK : IFF_BROADCAST)},
        {RTA_LENGTH(is_loopback ? sizeof "lo" : sizeof "eth0"), IFLA_IFNAME}, ""};
    strcpy(link.name, is_loopback ? "lo" : "eth0");
    header.nlmsg_type = RTM_NEWLINK;
    add_message(s, header, &link, sizeof link.info + RTA_ALIGN(link.attribute.rta_len));
}

static void add_address(Socket *s, struct nlmsghdr header, int index) {
    struct { struct ifaddrmsg info; struct rtattr attribute; uint32_t value; } address = {
        {.ifa_family = AF_INET, .ifa_prefixlen = 8, .ifa_index = index},
        {RTA_LENGTH(sizeof address.value), IFA_ADDRESS}, htonl(index == LOOPBACK_INDEX ? INADDR_LOOPBACK : host_address)};
    header.nlmsg_type = RTM_NEWADDR;
    add_message(s, header, &address, sizeof address);
}

static long answer(Thread *t, Socket *s, struct iovec bytes) {
    struct nlmsghdr request = GET(t, (long) bytes.iov_base, struct nlmsghdr);
    struct nlmsghdr header = {.nlmsg_type = NLMSG_DONE, .nlmsg_flags = NLM_F_MULTI, .nlmsg_seq = request.nlmsg_seq, .nlmsg_pid = t->process->id};
    if (!(request.nlmsg_flags & NLM_F_DUMP)) unsupported("the netlink request [%d]", request.nlmsg_type);
    for (int index = LOOPBACK_INDEX; index <= ETHERNET_INDEX; index++) {
        if (request.nlmsg_type == RTM_GETLINK) add_link(s, header, index);
        if (request.nlmsg_type == RTM_GETADDR) add_address(s, header, index);
    }
    add_message(s, header, &(int){0}, sizeof(int));
    return bytes.iov_len;
}

static long put_answer(Thread *t, Socket *s, struct iovec room, int flags) {
    size_t whole = s->input_length, length = MIN(whole, room.iov_len);
    if (!whole) unsupported("waiting for netlink events");
    if (!(flags & MSG_PEEK)) s->input_length = 0;
    return put(t, (long) room.iov_base, s->input, length) ?: (long) (flags & MSG_TRUNC ? whole : length);
}

static long put_name(Thread *t, long address, long length_address, int id) {
    return put_address(t, address, length_address, &(struct sockaddr_nl){.nl_family = AF_NETLINK, .nl_pid = id}, sizeof(struct sockaddr_nl));
}

long netlink_call(Thread *t, Socket *s) {
    long *arg = t->arg;
    struct iovec plain = {(void *) arg[1], arg[2]};
    struct msghdr message = GET(t, arg[1], struct msghdr);
    switch (t->call) {
    case SYS_bind: return 0;
    case SYS_getsockname: return put_name(t, arg[1], arg[2], t->process->id);
    case SYS_sendto: return answer(t, s, plain);
    case SYS_sendmsg: return answer(t, s, GET(t, (long) message.msg_iov, struct iovec));
    case SYS_recvfrom: return put_name(t, arg[4], arg[5], 0) ?: put_answer(t, s, plain, arg[3]);
    case SYS_recvmsg:
        put_name(t, (long) message.msg_name, arg[1] + offsetof(struct msghdr, msg_namelen), 0);
        PUT(t, arg[1] + offsetof(struct msghdr, msg_flags), 0);
        return put_answer(t, s, GET(t, (long) message.msg_iov, struct iovec), arg[2]);
    default: unsupported("the system call [%s] on a netlink socket", call_name(t->call));
    }
}
