/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Starts safelight-xml, and exchanges messages with it. Every wait has a deadline and can be
 * cancelled.
 */
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "sandbox/hello.h"
#include "sandbox/sockets.h"
#include "xml/transport.h"

#define POLL_MS         100u
#define SECOND_NS       UINT64_C(1000000000)
#define CALL_TIMEOUT_NS (60 * SECOND_NS) /* A call normally takes a millisecond. */

struct sl_xml_transport {
    struct sl_child child;
    struct sl_fd socket;
    /* The thread that started the helper. The kernel kills the helper when this thread ends. */
    pid_t parent_thread;
    struct sl_xml_preload loaded;
    uint8_t *reply;
};

struct call {
    struct sl_xml_parser *parser;
    uint64_t checked_ns, waited_ns;
};

static uint64_t now_ns(void)
{
    const struct sl_os *os = sl_os_real();

    return os->monotonic_ns(os->self);
}

static sl_rc continue_waiting(struct call *c, struct sl_err *err)
{
    const uint64_t elapsed = now_ns() - c->checked_ns;

    c->checked_ns += elapsed;
    /* A gap of over a second means that this process was suspended, so only one second of it counts
     * towards the timeout. */
    c->waited_ns += elapsed < SECOND_NS ? elapsed : SECOND_NS;
    if (c->parser->check_cancel != NULL)
        SL_TRY(c->parser->check_cancel(c->parser->ctx, err));
    return c->waited_ns < CALL_TIMEOUT_NS ? SL_OK : sl_xml_fail_helper(err);
}

static sl_rc send_to_xml_helper(struct call *c, const void *from, size_t count, struct sl_err *err)
{
    for (size_t done = 0; done < count;) {
        const struct sl_view rest = { (const uint8_t *)from + done, count - done };
        SL_TRY(continue_waiting(c, err));
        const ssize_t sent = sl_socket_send(c->parser->transport->socket.fd, rest, POLL_MS);
        if (sent < 0)
            return sl_xml_fail_helper(err);
        done += (size_t)sent;
    }
    return SL_OK;
}

static sl_rc receive_from_xml_helper(struct call *c, void *to, size_t count, struct sl_err *err)
{
    for (size_t done = 0; done < count;) {
        SL_TRY(continue_waiting(c, err));
        const ssize_t got = sl_socket_receive(c->parser->transport->socket.fd, (uint8_t *)to + done,
                                              count - done, POLL_MS);
        if (got < 0)
            return sl_xml_fail_helper(err);
        done += (size_t)got;
    }
    return SL_OK;
}

/* Returns the name after "encoding". It only chooses the converter to load; libxml2 reads the
 * declaration itself, in the sandbox. */
static struct sl_xml_preload find_declared_encoding(struct sl_view xml)
{
    struct sl_xml_preload ret = { "" };
    char header[SL_XML_HEADER_BYTES + 1] = "";

    if (xml.len > 0)
        memcpy(header, xml.at, xml.len < SL_XML_HEADER_BYTES ? xml.len : SL_XML_HEADER_BYTES);
    const char *name = strstr(header, "encoding");
    if (name == NULL)
        return ret;
    name += strlen("encoding");
    name += strspn(name, " \t\r\n=\"'");
    const size_t length =
        strspn(name, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789._-");
    if (length < sizeof ret.encoding)
        memcpy(ret.encoding, name, length);
    return strcasecmp(ret.encoding, "utf-8") == 0 ? (struct sl_xml_preload){ "" } : ret;
}

/* Starts safelight-xml, unless one is already running that can read the document that begins with
 * `xml`. */
static sl_rc ensure_xml_helper_running(struct call *c, struct sl_view xml, struct sl_err *err)
{
    const struct sl_xml_preload needed = find_declared_encoding(xml);
    struct sl_xml_transport *t = c->parser->transport;

    if (t != NULL && t->parent_thread == gettid() &&
        (needed.encoding[0] == '\0' || strcmp(needed.encoding, t->loaded.encoding) == 0))
        return SL_OK;
    sl_xml_transport_free(t);
    t = c->parser->transport = malloc(sizeof *t);
    if (t == NULL)
        return sl_fail_memory(err);
    *t = (struct sl_xml_transport){ .socket.fd = -1, .parent_thread = gettid(), .loaded = needed };
    struct sl_hello hello = sl_hello_create(false);
    SL_TRY(sl_program_start_helper(SL_XML_PROGRAM, SOCK_STREAM, &t->child, &t->socket, err));
    SL_TRY(send_to_xml_helper(c, &needed, sizeof needed, err));
    SL_TRY(send_to_xml_helper(c, &hello, sizeof hello, err));
    SL_TRY(receive_from_xml_helper(c, &hello, sizeof hello, err));
    return sl_hello_check(&hello, SL_XML_PROGRAM, err);
}

sl_rc sl_xml_transport_call(struct sl_xml_parser *p, const struct sl_xml_request *request,
                            struct sl_view xml, struct sl_view *reply, struct sl_err *err)
{
    struct call c = { .parser = p, .checked_ns = now_ns() };
    uint32_t length = 0;

    if (request->starts_document)
        SL_TRY(ensure_xml_helper_running(&c, xml, err));
    SL_TRY(send_to_xml_helper(&c, request, sizeof *request, err));
    SL_TRY(send_to_xml_helper(&c, xml.at, xml.len, err));
    SL_TRY(receive_from_xml_helper(&c, &length, sizeof length, err));
    length = le32toh(length);
    if (length == 0 || length > SL_XML_REPLY_MAX)
        return sl_xml_fail_helper(err);
    free(p->transport->reply);
    p->transport->reply = malloc(length);
    SL_TRY(sl_check_alloc(p->transport->reply, err));
    SL_TRY(receive_from_xml_helper(&c, p->transport->reply, length, err));
    *reply = (struct sl_view){ p->transport->reply, length };
    return SL_OK;
}

void sl_xml_transport_free(struct sl_xml_transport *t)
{
    if (t == NULL)
        return;
    sl_child_clear(&t->child);
    sl_fd_clear(&t->socket);
    free(t->reply);
    free(t);
}
