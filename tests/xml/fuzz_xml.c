/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as XML, in UTF-8 and in the encoding that they name; starts and ends that
 * are told must match, within the limits.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "xml/xml.h"

static sl_rc follow(void *who, const char *space, const char *name, unsigned depth,
                    struct sl_view text, struct sl_err *err)
{
    unsigned *open = who;

    (void)err;
    if (space == NULL || strlen(name) == 0 || depth == 0 || depth > SL_XML_DEPTH_MAX ||
        text.len > SL_XML_TEXT_MAX)
        abort();
    if (text.at == NULL)
        ++*open;
    if (*open != depth)
        abort();
    if (text.at != NULL)
        --*open;
    return SL_OK;
}

static sl_rc begins(void *who, const char *space, const char *name, unsigned depth,
                    const struct sl_xml_attributes *a, struct sl_err *err)
{
    (void)a;
    return follow(who, space, name, depth, (struct sl_view){ NULL, 0 }, err);
}

/* In whatever encoding it shows or names, in two pieces. */
static void decoded(struct sl_view in)
{
    unsigned open = 0;
    struct sl_xml_callbacks ears = { &open, begins, follow };
    SL_AUTO_FREE(xml_reader) *r = NULL;
    size_t first = in.len < 600 ? in.len : 600;

    if (!sl_xml_has_non_utf8_encoding(in) ||
        sl_xml_reader_new(&ears, SL_XML_BYTES_MAX, &r, NULL) != SL_OK)
        return;
    sl_xml_reader_allow_non_utf8(r);
    if (sl_xml_reader_parse_bytes(r, (struct sl_view){ in.at, first }, NULL) == SL_OK &&
        sl_xml_reader_parse_bytes(r, (struct sl_view){ in.at + first, in.len - first }, NULL) ==
            SL_OK &&
        sl_xml_reader_end(r, NULL) == SL_OK && open != 0)
        abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sl_err err = { 0 };
    unsigned open = 0;

    if (size > 1u << 20)
        return 0;
    decoded((struct sl_view){ data, size });
    sl_rc rc = sl_xml_parse_small_document((struct sl_view){ data, size }, follow, &open, &err);
    if ((rc == SL_OK && open != 0) || (rc != SL_OK && (err.rc != rc || err.text[0] == '\0')))
        abort();
    return 0;
}
