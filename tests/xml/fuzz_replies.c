/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: whatever safelight-xml replies, the callbacks get what xml/parser.h promises. The
 * same bytes are also parsed as XML, because the replies of an honest parser must never be
 * rejected.
 */
#include <assert.h>
#include <string.h>

#include "base/utf8.h"
#include "fuzz/fuzz.h"
#include "xml/protocol.h"

struct tree {
    unsigned depth, depth_max, roots;
    size_t name_lengths[SL_XML_PROJECT_DEPTH_MAX];
};

static void check_string(struct sl_view text, size_t max)
{
    assert(text.at != NULL && text.len <= max);
    assert(sl_utf8_is_valid(text) && memchr(text.at, 0, text.len) == NULL);
}

static sl_rc start(void *who, const char *space, const char *name, unsigned depth,
                   const struct sl_xml_attributes *a, struct sl_err *)
{
    struct tree *t = who;

    t->depth++;
    t->roots += depth == 1;
    assert(depth == t->depth && depth <= t->depth_max && t->roots == 1);
    assert(name[0] != '\0' && a->count <= SL_XML_ATTRIBUTES_MAX);
    t->name_lengths[depth - 1] = strlen(name);
    check_string(sl_view_of(space), SL_XML_TAG_MAX);
    check_string(sl_view_of(name), SL_XML_TAG_MAX);
    for (unsigned i = 0; i < a->count; i++)
        check_string(a->at[i].value, SL_XML_TAG_MAX);
    return SL_OK;
}

static sl_rc end(void *who, const char *, const char *name, unsigned depth, struct sl_view text,
                 struct sl_err *)
{
    struct tree *t = who;

    assert(depth > 0 && depth == t->depth && strlen(name) == t->name_lengths[depth - 1]);
    t->depth--;
    check_string(text, SL_XML_TEXT_MAX);
    return SL_OK;
}

static sl_rc parse(struct sl_xml_document *d, struct sl_view in, struct sl_err *err)
{
    SL_TRY(sl_xml_parser_detect_non_utf8(d->parser, in, &d->needs_decoding, err));
    SL_TRY(sl_xml_document_parse_bytes(d, in, err));
    return sl_xml_document_end(d, err);
}

static void run(struct sl_view in, bool project, bool as_reply)
{
    struct tree t = { .depth_max = project ? SL_XML_PROJECT_DEPTH_MAX : SL_XML_DEPTH_MAX };
    SL_AUTO_CLEAR(xml_parser) parser = { 0 };
    SL_AUTO_CLEAR(xml_document) d = { .parser = &parser, .bytes_max = SL_XML_BYTES_MAX };
    struct sl_err err = { 0 };

    d.callbacks = (struct sl_xml_callbacks){ &t, start, end };
    d.is_project = project;
    d.sent = as_reply ? in.len : 0;
    const sl_rc rc =
        as_reply ? sl_xml_dispatch_reply_to_callbacks(&d, in, true, &err) : parse(&d, in, &err);
    if (rc == SL_OK)
        assert(t.roots == 1 && t.depth == 0);
    else if (rc == SL_E_BROKEN)
        assert(err.text[0] != '\0' && strpbrk(err.text, "\n\r\033") == NULL);
    else
        assert(as_reply && sl_xml_is_helper_failure(&err) && parser.failure.rc == rc);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    for (unsigned mode = 0; mode < 4; mode++)
        run((struct sl_view){ data, size }, mode & 1, mode & 2);
    return 0;
}
