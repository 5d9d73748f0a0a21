/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decodes the replies of safelight-xml, which a hostile file may have taken over. Depths and the
 * names of end tags come from our own stack, so the callbacks always see a tree.
 */
#include "base/message.h"
#include "sandbox/untrusted_text.h"
#include "xml/protocol.h"

/* The maximum number of reply bytes for each byte of XML. "<a/>" becomes 12 bytes of events, and
 * one byte of TSCII (Tamil) can become 12 bytes of UTF-8. */
#define GROWTH_MAX 12u
#define NAMES_MAX  ((size_t)SL_XML_PROJECT_DEPTH_MAX * (SL_XML_TAG_MAX + 1))

sl_rc sl_xml_fail_helper(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_SYSTEM, SL_CODE("helper-failed"),
                      _("the program %s, which reads XML files for Safelight, stopped working\n"
                        "  run this command again"),
                      SL_XML_PROGRAM);
}

static sl_rc reject_reply(struct sl_xml_document *d, struct sl_err *err)
{
    (void)sl_xml_fail_helper(&d->parser->failure);
    return sl_xml_parser_status(d->parser, err);
}

static struct sl_view read_length_prefixed_xml_text(struct sl_cur *c, size_t max)
{
    const struct sl_view text = sl_cur_take(c, sl_cur_u32(c));

    if (c->failed || text.len > max || !sl_xml_string_is_valid(text))
        c->failed = true;
    return c->failed || text.len == 0 ? sl_view_of("") : text;
}

static sl_rc push_open_element_name(struct sl_xml_document *d, struct sl_view name,
                                    struct sl_err *err)
{
    SL_TRY(sl_buf_put(&d->names, name, err));
    return sl_buf_put(&d->names, (struct sl_view){ (const uint8_t *)"", 1 }, err);
}

static sl_rc dispatch_element_start(struct sl_xml_document *d, struct sl_cur *c,
                                    struct sl_xml_attributes *attrs, struct sl_err *err)
{
    const bool is_root = d->depth == 0;
    const struct sl_view name = read_length_prefixed_xml_text(c, SL_XML_TAG_MAX);
    const struct sl_view namespace_uri =
        is_root ? read_length_prefixed_xml_text(c, SL_XML_TAG_MAX) : (struct sl_view){ 0 };

    attrs->count = sl_cur_u8(c);
    if (name.len == 0 || attrs->count > SL_XML_ATTRIBUTES_MAX || (is_root && d->has_root) ||
        d->depth >= (d->is_project ? SL_XML_PROJECT_DEPTH_MAX : SL_XML_DEPTH_MAX))
        return reject_reply(d, err);
    for (unsigned i = 0; i < attrs->count; i++) {
        attrs->at[i].name = read_length_prefixed_xml_text(c, SL_XML_TAG_MAX);
        attrs->at[i].value = read_length_prefixed_xml_text(c, SL_XML_TAG_MAX);
    }
    if (c->failed)
        return reject_reply(d, err);
    if (is_root) {
        d->has_root = true;
        d->names = sl_buf_upto(namespace_uri.len + 1 + NAMES_MAX);
        SL_TRY(push_open_element_name(d, namespace_uri, err));
    }
    const size_t at = d->name_offsets[d->depth++] = d->names.len;
    SL_TRY(push_open_element_name(d, name, err));
    const char *names = (const char *)d->names.at;
    return d->callbacks.on_start(d->callbacks.ctx, is_root ? names : "", names + at, d->depth,
                                 attrs, err);
}

static sl_rc dispatch_element_end(struct sl_xml_document *d, struct sl_cur *c, struct sl_err *err)
{
    const struct sl_view text = read_length_prefixed_xml_text(c, SL_XML_TEXT_MAX);

    if (c->failed || d->depth == 0)
        return reject_reply(d, err);
    const char *name = (const char *)d->names.at + d->name_offsets[d->depth - 1];
    SL_TRY(d->callbacks.on_end(d->callbacks.ctx, "", name, d->depth, text, err));
    d->names.len = d->name_offsets[--d->depth];
    return SL_OK;
}

static sl_rc fail_with_sanitised_parser_error(struct sl_xml_document *d, struct sl_cur *c,
                                              struct sl_err *err)
{
    char shown[sizeof err->text];
    struct sl_view message = sl_cur_take(c, sl_cur_u32(c));

    if (!sl_cur_done(c) || message.len >= sizeof shown)
        return reject_reply(d, err);
    /* The message is filtered. Even an uncompromised parser quotes the document, so its message
     * could imitate the verdict ("safe to format"). */
    if (!sl_untrusted_text_sanitise(sl_view_until(&message, '\n'), shown, sizeof shown) ||
        shown[0] == '\0')
        return sl_fail(err, SL_E_BROKEN, _("invalid or incomplete XML: %s"), "?");
    return sl_fail(err, SL_E_BROKEN, "%s", shown);
}

sl_rc sl_xml_dispatch_reply_to_callbacks(struct sl_xml_document *d, struct sl_view reply, bool last,
                                         struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(reply);
    struct sl_xml_attributes attributes;
    uint8_t event = 0;

    d->received += reply.len;
    if (d->received > GROWTH_MAX * d->sent + sizeof(struct sl_err))
        return reject_reply(d, err);
    while ((event = sl_cur_u8(&c)) == SL_XML_START || event == SL_XML_END)
        SL_TRY(event == SL_XML_START ? dispatch_element_start(d, &c, &attributes, err)
                                     : dispatch_element_end(d, &c, err));
    if (event == SL_XML_RESULT_INVALID)
        return fail_with_sanitised_parser_error(d, &c, err);
    if (event == SL_XML_RESULT_NO_MEMORY) {
        (void)sl_fail_as(&d->parser->failure, SL_E_SYSTEM,
                         SL_TAG("out-of-memory", .code = "helper-failed"),
                         _("out of memory while reading XML"));
        return sl_xml_parser_status(d->parser, err);
    }
    const bool complete = d->has_root && d->depth == 0;
    return event == SL_XML_RESULT_OK && sl_cur_done(&c) && (complete || !last)
               ? SL_OK
               : reject_reply(d, err);
}
