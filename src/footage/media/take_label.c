/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Labels a take's bext and iXML as a proxy's, so that a mixer notices a file that was not relinked.
 * The fields by which programs relink stay unchanged, and no XML parser runs.
 */
#include <stdio.h>
#include <string.h>

#include "base/fields.h"
#include "media/take.h"

/* Sound programs read this text, so it is not translated. A coding history allows no comma. */
#define LABEL        "Safelight proxy of lower quality - not the original recording."
#define NOTE         "<NOTE>" LABEL "</NOTE>"
/* Offsets in the chunk "bext" (EBU Tech 3285). */
#define BEXT_TIME    338u
#define BEXT_HISTORY 602u

/* ---- bext ---- */

/* Programs prefer the time in bext, so a new chunk gets that of iXML. */
static sl_rc put_fixed_fields(const struct sl_take *take, struct sl_buf *out, struct sl_err *err)
{
    static const uint8_t zeros[BEXT_HISTORY];
    const struct sl_wave_chunks chunks = { .ixml = sl_buf_view(&take->ixml) };

    SL_TRY(
        sl_buf_put(out,
                   (struct sl_view){ take->bext.at, take->bext.len < BEXT_HISTORY ? take->bext.len
                                                                                  : BEXT_HISTORY },
                   err));
    if (out->len <= BEXT_TIME) {
        SL_TRY(sl_buf_put(out, (struct sl_view){ zeros, BEXT_TIME - out->len }, err));
        SL_TRY(sl_wave_put_number(out, sl_wave_read_time_reference(&chunks), 8, err));
    }
    return sl_buf_put(out, (struct sl_view){ zeros, BEXT_HISTORY - out->len }, err);
}

/* Recorders pad the coding history with zeros, at which its readers stop. */
static sl_rc label_bext(const struct sl_take *take, struct sl_buf *out, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(sl_buf_view(&take->bext));
    char line[160];

    (void)sl_cur_take(&c, BEXT_HISTORY);
    struct sl_view padded = c.failed ? sl_view_of("") : sl_cur_take(&c, c.left);
    const struct sl_view history = sl_view_until(&padded, '\0');
    const int len = snprintf(line, sizeof line, "%sA=PCM,F=%u,W=%u,%sT=" LABEL "\r\n",
                             history.len > 0 && history.at[history.len - 1] != '\n' ? "\r\n" : "",
                             (unsigned)take->sample_rate, (unsigned)take->bits,
                             take->channels == 1   ? "M=mono,"
                             : take->channels == 2 ? "M=stereo,"
                                                   : "");
    SL_TRY(put_fixed_fields(take, out, err));
    SL_TRY(sl_buf_put(out, history, err));
    SL_TRY(sl_buf_put(out, (struct sl_view){ (const uint8_t *)line, (size_t)len }, err));
    /* Some programs misread the padding byte after a chunk of odd length. */
    return sl_wave_put_number(out, 0, out->len % 2, err);
}

/* ---- iXML ---- */

/* Consumes text and the next tag, comment or CDATA section. Returns the latter, or an empty view if
 * there is none. */
static struct sl_view take_markup(struct sl_cur *c)
{
    while (c->left > 0 && c->at[0] != '<')
        (void)sl_cur_u8(c);
    const struct sl_view rest = { c->at, c->left };
    const char *end = sl_field_has_prefix(rest, "<!--")        ? "-->"
                      : sl_field_has_prefix(rest, "<![CDATA[") ? "]]>"
                                                               : ">";
    const uint8_t *at = rest.len > 0 ? memmem(rest.at, rest.len, end, strlen(end)) : NULL;

    return at != NULL ? sl_cur_take(c, (size_t)(at - rest.at) + strlen(end)) : sl_view_of("");
}

static bool opens_element(struct sl_view tag, const char *name)
{
    return sl_field_skip_prefix(&tag, "<") && sl_field_skip_prefix(&tag, name) &&
           (tag.at[0] <= ' ' || tag.at[0] == '/' || tag.at[0] == '>');
}

static bool is_empty_element(struct sl_view tag)
{
    return tag.at[tag.len - 2] == '/';
}

struct xml_edit {
    size_t at, removed;
    const char *added;
};

/* Programs show one NOTE, so the label goes before the recorder's own note, in the same element. */
static struct xml_edit find_place_for_label(struct sl_view xml)
{
    struct sl_cur c = sl_cur_over(xml);
    struct xml_edit edit = { 0, 0, "" };
    long depth = 0;

    for (struct sl_view tag; (tag = take_markup(&c)).len > 0;) {
        const size_t end = xml.len - c.left;
        if (depth == 1 && opens_element(tag, "NOTE"))
            return is_empty_element(tag) ? (struct xml_edit){ end - tag.len, tag.len, NOTE }
                                         : (struct xml_edit){ end, 0, LABEL " " };
        if (depth == 0 && opens_element(tag, "BWFXML"))
            edit = is_empty_element(tag) ? (struct xml_edit){ end - 2, 2, ">" NOTE "</BWFXML>" }
                                         : (struct xml_edit){ end, 0, NOTE };
        if (tag.at[1] == '/')
            depth--;
        else if (tag.at[1] != '!' && tag.at[1] != '?' && !is_empty_element(tag))
            depth++;
    }
    return edit;
}

/* A chunk with markup that is not iXML in UTF-8 stays as it is. */
static sl_rc label_ixml(const struct sl_take *take, struct sl_buf *out, struct sl_err *err)
{
    struct sl_view xml = sl_buf_view(&take->ixml);

    if (xml.len == 0 || memchr(xml.at, '<', xml.len) == NULL)
        xml = sl_view_of("<?xml version=\"1.0\" encoding=\"UTF-8\"?><BWFXML/>");
    const struct xml_edit edit = find_place_for_label(xml);
    struct sl_cur c = sl_cur_over(xml);
    SL_TRY(sl_buf_put(out, sl_cur_take(&c, edit.at), err));
    SL_TRY(sl_buf_put(out, sl_view_of(edit.added), err));
    (void)sl_cur_take(&c, edit.removed);
    SL_TRY(sl_buf_put(out, sl_cur_take(&c, c.left), err));
    if (edit.at == 0 || out->len % 2 == 0)
        return SL_OK;
    return sl_wave_put_number(out, out->at[out->len - 1] == '\0' ? '\0' : ' ', 1, err);
}

sl_rc sl_take_label_as_proxy(struct sl_take *take, struct sl_err *err)
{
    SL_AUTO_CLEAR(take) labelled = *take;

    labelled.bext = sl_buf_upto(take->bext.len + SL_TAKE_LABEL_BYTES_MAX);
    labelled.ixml = sl_buf_upto(take->ixml.len + SL_TAKE_LABEL_BYTES_MAX);
    SL_TRY(label_bext(take, &labelled.bext, err));
    SL_TRY(label_ixml(take, &labelled.ixml, err));
    sl_take_clear(take);
    *take = labelled;
    labelled.bext = labelled.ixml = (struct sl_buf){ 0 };
    return SL_OK;
}
