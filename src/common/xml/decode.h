/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts XML documents from other encodings to UTF-8 with libxml2.
 */
#pragma once

#include "base/bytes.h"
#include "base/own.h"

/* Loads the converter for an encoding, and keeps it for the life of the process. iconv reads
 * converters from files, which it cannot do in the sandbox. An unknown name has no effect. */
void sl_xml_preload_encoding(const char *name);

/* A decoder for the document that begins with `header`, which must include its XML declaration. The
 * caller owns *ret. Creation returns SL_E_BROKEN if the encoding is undeclared or unsupported. */
struct sl_xml_decoder;
sl_rc sl_xml_decoder_new(struct sl_view header, struct sl_xml_decoder **ret, struct sl_err *err);
void sl_xml_decoder_free(struct sl_xml_decoder *d);
SL_OWNED(xml_decoder)

/* Adds the next input bytes, at most INT_MAX of them. */
sl_rc sl_xml_decoder_put(struct sl_xml_decoder *d, struct sl_view in, struct sl_err *err);
/* Returns the next piece of UTF-8, which is empty once no more can be decoded. It is valid until
 * the next call. Returns SL_E_BROKEN for bytes that are invalid in the encoding. */
sl_rc sl_xml_decoder_next(struct sl_xml_decoder *d, struct sl_view *ret, struct sl_err *err);
/* Returns whether the input ended with a complete character. */
bool sl_xml_decoder_at_char_boundary(const struct sl_xml_decoder *d);
