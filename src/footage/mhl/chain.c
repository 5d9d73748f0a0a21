/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads and writes the chain file of an ASC MHL history. The chain lists the manifests in order,
 * each with its C4 ID, or with another hash if the writing tool used one.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "mhl/manifest.h"
#include "mhl/text.h"
#include "xml/xml.h"

#define CHAIN_NAMESPACE "urn:ASC:MHL:DIRECTORY:v2.0"

struct chain_reader {
    struct sl_mhl_chain chain;
    struct sl_mhl_chain_link link;
    bool has_number, has_path, has_hash;
};

void sl_mhl_chain_clear(struct sl_mhl_chain *c)
{
    free(c->links);
    *c = (struct sl_mhl_chain){ 0 };
}

sl_rc sl_mhl_chain_add(struct sl_mhl_chain *c, const struct sl_mhl_chain_link *link,
                       struct sl_err *err)
{
    void *at = c->links;

    if (c->count == SL_MHL_GENERATIONS_MAX)
        return sl_fail(
            err, SL_E_BROKEN,
            _("this folder has more than %u checksum manifests (MHL), which is too many"),
            SL_MHL_GENERATIONS_MAX);
    SL_TRY(sl_array_grow(&at, c->count, &c->capacity, sizeof *c->links, err));
    c->links = at;
    c->links[c->count++] = *link;
    return SL_OK;
}

static sl_rc parse_chain_start_tag(void *ctx, const char *namespace_uri, const char *name,
                                   unsigned depth, const struct sl_xml_attributes *attrs,
                                   struct sl_err *err)
{
    struct chain_reader *r = ctx;
    struct sl_view text;
    uint64_t number = 0;

    if (depth == 1 &&
        (strcmp(namespace_uri, CHAIN_NAMESPACE) != 0 || strcmp(name, "ascmhldirectory") != 0))
        return sl_fail(
            err, SL_E_BROKEN,
            _("the file is not a valid index of checksum manifests (ASC MHL 2.0 chain file)"));
    if (depth != 2 || strcmp(name, "hashlist") != 0)
        return SL_OK;
    r->has_path = r->has_hash = false;
    r->has_number =
        sl_xml_get_attribute(attrs, "sequencenr", &text) && sl_mhl_parse_number(text, 9, &number);
    r->link = (struct sl_mhl_chain_link){ .number = (uint32_t)number };
    return SL_OK;
}

static bool is_safe_file_name(struct sl_view text)
{
    return text.len <= SL_NAME_MAX && sl_mhl_path_is_safe(text) &&
           memchr(text.at, '/', text.len) == NULL;
}

/* If the chain gives several hashes for a manifest, the C4 is preferred, and otherwise the one that
 * comes first in enum sl_digest_kind. */
static void parse_link_hash(struct chain_reader *r, const char *name, struct sl_view text)
{
    uint8_t digest[SL_HASH_BYTES_MAX] = { 0 };
    enum sl_digest_kind kind;
    bool valid = false;

    if (!sl_mhl_parse_digest(name, text, &kind, &valid, digest) || !valid ||
        (r->has_hash && kind >= r->link.hash_kind))
        return;
    r->has_hash = true;
    r->link.hash_kind = kind;
    memcpy(kind == SL_HASH_C4 ? r->link.c4 : r->link.other_digest, digest, sizeof digest);
}

static sl_rc parse_chain_end_tag(void *ctx, const char *namespace_uri, const char *name,
                                 unsigned depth, struct sl_view text, struct sl_err *err)
{
    struct chain_reader *r = ctx;

    (void)namespace_uri;
    if (depth == 3 && strcmp(name, "path") == 0 && is_safe_file_name(text)) {
        memcpy(r->link.path, text.at, text.len);
        r->link.path[text.len] = '\0';
        r->has_path = true;
    } else if (depth == 3) {
        parse_link_hash(r, name, text);
    } else if (depth == 2 && strcmp(name, "hashlist") == 0) {
        if (!r->has_number || !r->has_path || !r->has_hash)
            return sl_fail(err, SL_E_BROKEN,
                           _("the index of checksum manifests (MHL) is damaged: manifest %zu has "
                             "no number, name or hash"),
                           r->chain.count + 1);
        return sl_mhl_chain_add(&r->chain, &r->link, err);
    }
    return SL_OK;
}

sl_rc sl_mhl_chain_read(struct sl_xml_parser *parser, struct sl_view in, struct sl_mhl_chain *ret,
                        struct sl_err *err)
{
    struct chain_reader r = { 0 };
    SL_AUTO_CLEAR(xml_document) xml = { .parser = parser, .bytes_max = SL_MHL_CHAIN_BYTES_MAX };

    xml.callbacks = (struct sl_xml_callbacks){ &r, parse_chain_start_tag, parse_chain_end_tag };
    if (!sl_mhl_is_valid_xml_text(in))
        SL_TRY(sl_xml_parser_detect_non_utf8(parser, in, &xml.needs_decoding, err));
    sl_rc rc = sl_xml_document_parse_bytes(&xml, in, err);
    if (rc == SL_OK)
        rc = sl_xml_document_end(&xml, err);
    if (rc != SL_OK) {
        sl_mhl_chain_clear(&r.chain);
        return rc;
    }
    *ret = r.chain;
    return SL_OK;
}

static sl_rc write_chain_link(const struct sl_mhl_chain_link *l, struct sl_buf *out,
                              struct sl_err *err)
{
    char text[SL_MHL_DIGEST_TEXT_SIZE], line[SL_MHL_DIGEST_TEXT_SIZE + 64];
    const char *name = sl_mhl_hash_name(l->hash_kind);

    (void)snprintf(line, sizeof line, "  <hashlist sequencenr=\"%u\">\n    <path>", l->number);
    SL_TRY(sl_mhl_put_text(out, line, err));
    SL_TRY(sl_mhl_put_escaped(out, sl_view_of(l->path), err));
    sl_mhl_format_digest(l->hash_kind, l->hash_kind == SL_HASH_C4 ? l->c4 : l->other_digest, text);
    (void)snprintf(line, sizeof line, "</path>\n    <%s>%s</%s>\n  </hashlist>\n", name, text,
                   name);
    return sl_mhl_put_text(out, line, err);
}

sl_rc sl_mhl_chain_write(const struct sl_mhl_chain *c, struct sl_buf *out, struct sl_err *err)
{
    SL_TRY(sl_mhl_put_text(out,
                           "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
                           "<ascmhldirectory xmlns=\"" CHAIN_NAMESPACE "\">\n",
                           err));
    for (size_t i = 0; i < c->count; i++)
        SL_TRY(write_chain_link(&c->links[i], out, err));
    return sl_mhl_put_text(out, "</ascmhldirectory>\n", err);
}

static void put_u32(uint8_t ret[4], size_t value)
{
    for (int i = 0; i < 4; i++)
        ret[i] = (uint8_t)(value >> (8 * i));
}

bool sl_mhl_chain_hash_first_links(const struct sl_mhl_chain *c, uint32_t generations,
                                   struct sl_mhl_chain_head *ret)
{
    SL_AUTO_FREE(sha256) *hash = NULL;

    if (generations > c->count || sl_sha256_new(&hash, NULL) != SL_OK)
        return false;
    for (uint32_t i = 0; i < generations; i++) {
        const struct sl_mhl_chain_link *l = &c->links[i];
        uint8_t numbers[8];
        put_u32(numbers, l->number);
        put_u32(numbers + 4, strlen(l->path));
        sl_sha256_update(hash, (struct sl_view){ numbers, sizeof numbers });
        sl_sha256_update(hash, sl_view_of(l->path));
        sl_sha256_update(hash, (struct sl_view){ l->c4, sizeof l->c4 });
    }
    ret->generations = generations;
    sl_sha256_get_digest(hash, ret->sha256);
    return true;
}
