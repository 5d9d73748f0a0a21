/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Helpers for the text and attributes that XML callbacks receive. They do not need libxml2.
 */
#include "xml/xml.h"

#include "base/utf8.h"

struct sl_view sl_xml_trim(struct sl_view in)
{
    while (in.len > 0 && sl_xml_is_space(in.at[in.len - 1]))
        in.len--;
    while (in.len > 0 && sl_xml_is_space(in.at[0])) {
        in.at++;
        in.len--;
    }
    return in;
}

bool sl_xml_get_attribute(const struct sl_xml_attributes *attrs, const char *name,
                          struct sl_view *ret)
{
    for (unsigned i = 0; i < attrs->count; i++) {
        if (sl_view_is(attrs->at[i].name, name)) {
            *ret = attrs->at[i].value;
            return true;
        }
    }
    return false;
}

bool sl_xml_string_is_valid(struct sl_view text)
{
    uint8_t all_bits = 0;

    for (size_t i = 0; i < text.len; i++) {
        if (text.at[i] < ' ' && !sl_xml_is_space(text.at[i]))
            return false;
        all_bits |= text.at[i];
    }
    return all_bits < 0x80 || sl_utf8_is_valid(text);
}
