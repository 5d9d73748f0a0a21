/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Streaming decoder for ASC MHL and classic MHL manifests, which passes each record to a callback.
 */
#include "mhl/manifest.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "mhl/text.h"
#include "xml/xml.h"

#define ASC_NAMESPACE "urn:ASC:MHL:v2.0"

enum parse_state { ELSEWHERE, IN_HASHES, IN_HASH, IN_FOLDER, IN_IGNORE, IN_REFERENCE };

struct sl_mhl_manifest {
    struct sl_mhl_manifest_callbacks callbacks;
    struct sl_xml_document xml;
    bool is_classic;
    enum parse_state state;
    struct sl_buf path, previous;
    struct sl_mhl_record record; /* the file record being parsed */
    struct sl_mhl_record second; /* used if the file has two different digests of one kind */
    struct sl_mhl_folder_record folder;
    /* Points to the folder's content or structure hashes, whichever element is open, or is NULL. */
    struct sl_digests *folder_digests;
    enum sl_mhl_action action;           /* attribute of the digest element being parsed */
    struct sl_digests reference_digests; /* hashes of a referenced nested manifest */
};

static bool parse_file_size(struct sl_view text, uint64_t *ret)
{
    return sl_mhl_parse_number(text, 16, ret) && *ret <= SL_FILE_BYTES_MAX;
}

static enum sl_mhl_action parse_action_attribute(const struct sl_xml_attributes *attrs)
{
    struct sl_view v;

    if (!sl_xml_get_attribute(attrs, "action", &v))
        return SL_MHL_NO_ACTION;
    /* A digest with an unknown action is not trusted. */
    return sl_view_is(v, "original")   ? SL_MHL_ORIGINAL
           : sl_view_is(v, "verified") ? SL_MHL_VERIFIED
                                       : SL_MHL_FAILED;
}

static sl_rc detect_mhl_version(struct sl_mhl_manifest *m, const char *namespace_uri,
                                const char *name, const struct sl_xml_attributes *attrs,
                                struct sl_err *err)
{
    struct sl_view version = { 0 };
    bool is_hashlist =
        strcmp(name, "hashlist") == 0 && sl_xml_get_attribute(attrs, "version", &version);

    m->is_classic = namespace_uri[0] == '\0';
    if (is_hashlist && strcmp(namespace_uri, ASC_NAMESPACE) == 0 && sl_view_is(version, "2.0"))
        return SL_OK;
    if (is_hashlist && m->is_classic && version.len > 2 && memcmp(version.at, "1.", 2) == 0)
        return SL_OK;
    return sl_fail(err, SL_E_BROKEN,
                   _("the file is not an ASC MHL 2.0 or MHL 1.x checksum manifest"));
}

static void begin_file_record(struct sl_mhl_manifest *m)
{
    m->state = IN_HASH;
    m->path.len = m->previous.len = 0;
    m->record.has_size = m->record.existence_only = false;
    m->record.digests.present = m->record.unparsed_hashes = 0;
    m->second.digests.present = 0;
}

/* Starts a <roothash> or <directoryhash> element. The path of the latter follows in a child
 * element. */
static sl_rc begin_folder_record(struct sl_mhl_manifest *m, const char *path, struct sl_err *err)
{
    m->state = IN_FOLDER;
    m->folder_digests = NULL;
    m->folder.content.present = m->folder.structure.present = 0;
    m->path.len = m->previous.len = 0;
    return sl_mhl_put_text(&m->path, path, err);
}

static sl_rc parse_mhl_start_tag(void *ctx, const char *namespace_uri, const char *name,
                                 unsigned depth, const struct sl_xml_attributes *attrs,
                                 struct sl_err *err)
{
    struct sl_mhl_manifest *m = ctx;
    struct sl_view size;

    if (depth == 1)
        return detect_mhl_version(m, namespace_uri, name, attrs, err);
    if (depth == 2 && strcmp(name, "hashes") == 0)
        m->state = IN_HASHES;
    else if (strcmp(name, "hash") == 0 && depth == (m->is_classic ? 2 : 3) &&
             (m->is_classic || m->state == IN_HASHES))
        begin_file_record(m);
    else if (depth == 3 && m->state == IN_HASHES && strcmp(name, "directoryhash") == 0)
        return begin_folder_record(m, "", err);
    else if (depth == 3 && !m->is_classic && strcmp(name, "roothash") == 0)
        return begin_folder_record(m, ".", err);
    else if (m->state == IN_FOLDER && depth == 4)
        m->folder_digests = strcmp(name, "content") == 0     ? &m->folder.content
                            : strcmp(name, "structure") == 0 ? &m->folder.structure
                                                             : NULL;
    else if (depth == 3 && strcmp(name, "ignore") == 0)
        m->state = IN_IGNORE;
    else if (depth == 3 && strcmp(name, "hashlistreference") == 0) {
        m->state = IN_REFERENCE;
        m->path.len = 0;
        m->reference_digests.present = 0;
    } else if (m->state == IN_HASH && depth == 4 && !m->is_classic) {
        m->action = parse_action_attribute(attrs);
        if (strcmp(name, "path") == 0 && sl_xml_get_attribute(attrs, "size", &size))
            m->record.has_size = parse_file_size(size, &m->record.size);
    }
    return SL_OK;
}

static sl_rc replace_buffer_text(struct sl_buf *b, struct sl_view text, struct sl_err *err)
{
    b->len = 0;
    return sl_buf_put(b, text, err);
}

/* Returns whether `name` is a known child of <hash> that is not a digest. */
static bool is_metadata_element(const char *name)
{
    static const char *const others[] = { "metadata",     "lastmodificationdate",
                                          "creationdate", "hashdate",
                                          "null",         NULL };

    for (const char *const *at = others; *at != NULL; at++) {
        if (strcmp(name, *at) == 0)
            return true;
    }
    return false;
}

static void parse_file_digest(struct sl_mhl_manifest *m, const char *name, struct sl_view text)
{
    struct sl_mhl_record *r = &m->record;
    uint8_t digest[SL_HASH_BYTES_MAX];
    enum sl_digest_kind kind = SL_HASH_COUNT;
    bool valid = false;

    if (!sl_mhl_parse_digest(name, sl_xml_trim(text), &kind, &valid, digest)) {
        r->unparsed_hashes |= is_metadata_element(name) ? 0 : SL_HASH_BIT(SL_HASH_COUNT);
        return;
    }
    if (!valid) {
        r->unparsed_hashes |= SL_HASH_BIT(kind);
        return;
    }
    if ((r->digests.present & SL_HASH_BIT(kind)) != 0 &&
        memcmp(r->digests.at[kind], digest, sl_digest_kind_bytes(kind)) != 0)
        r = &m->second;
    if (kind == SL_HASH_XXH64 && (r->digests.present & SL_HASH_BIT(kind)) == 0)
        r->any_byte_order = strcmp(name, SL_MHL_XXH64_ANY_ORDER) == 0;
    memcpy(r->digests.at[kind], digest, sl_digest_kind_bytes(kind));
    r->digests.present |= SL_HASH_BIT(kind);
    r->action[kind] = m->is_classic ? SL_MHL_ORIGINAL : m->action;
}

/* Handles the end of a direct child of <hash>, the element that describes one file. */
static sl_rc parse_file_field(struct sl_mhl_manifest *m, const char *name, struct sl_view text,
                              struct sl_err *err)
{
    if (strcmp(name, m->is_classic ? "file" : "path") == 0)
        return replace_buffer_text(&m->path, text, err);
    if (!m->is_classic && strcmp(name, "previousPath") == 0)
        return replace_buffer_text(&m->previous, text, err);
    if (m->is_classic && strcmp(name, "size") == 0)
        m->record.has_size = parse_file_size(sl_xml_trim(text), &m->record.size);
    else if (m->is_classic && strcmp(name, "null") == 0)
        m->record.existence_only = true;
    else
        parse_file_digest(m, name, text);
    return SL_OK;
}

static sl_rc emit_file_record(struct sl_mhl_manifest *m, struct sl_err *err)
{
    m->state = m->is_classic ? ELSEWHERE : IN_HASHES;
    if (m->path.len == 0)
        return SL_OK;
    m->record.path = m->second.path = sl_buf_view(&m->path);
    m->record.previous = m->second.previous = sl_buf_view(&m->previous);
    SL_TRY(m->callbacks.on_record(m->callbacks.ctx, &m->record, err));
    return m->second.digests.present != 0
               ? m->callbacks.on_record(m->callbacks.ctx, &m->second, err)
               : SL_OK;
}

/* Parses a digest of a folder or of a referenced manifest. An invalid digest is skipped, so it is
 * never compared. */
static void add_digest_if_valid(struct sl_digests *d, const char *name, struct sl_view text)
{
    uint8_t digest[SL_HASH_BYTES_MAX];
    enum sl_digest_kind kind;
    bool valid = false;

    if (!sl_mhl_parse_digest(name, sl_xml_trim(text), &kind, &valid, digest) || !valid)
        return;
    memcpy(d->at[kind], digest, sl_digest_kind_bytes(kind));
    d->present |= SL_HASH_BIT(kind);
}

/* Handles the end of an element inside <roothash> or <directoryhash>. */
static sl_rc parse_folder_field(struct sl_mhl_manifest *m, const char *name, unsigned depth,
                                struct sl_view text, struct sl_err *err)
{
    if (depth == 4 && strcmp(name, "path") == 0)
        return replace_buffer_text(&m->path, text, err);
    if (depth == 4 && strcmp(name, "previousPath") == 0)
        return replace_buffer_text(&m->previous, text, err);
    if (depth == 5 && m->folder_digests != NULL)
        add_digest_if_valid(m->folder_digests, name, text);
    return SL_OK;
}

static sl_rc emit_folder_record(struct sl_mhl_manifest *m, const char *name, struct sl_err *err)
{
    m->state = strcmp(name, "directoryhash") == 0 ? IN_HASHES : ELSEWHERE;
    m->folder.path = sl_buf_view(&m->path);
    m->folder.previous = sl_buf_view(&m->previous);
    return m->path.len > 0 && m->callbacks.on_folder != NULL
               ? m->callbacks.on_folder(m->callbacks.ctx, &m->folder, err)
               : SL_OK;
}

static sl_rc parse_reference_field(struct sl_mhl_manifest *m, const char *name, struct sl_view text,
                                   struct sl_err *err)
{
    if (strcmp(name, "path") == 0)
        return replace_buffer_text(&m->path, text, err);
    add_digest_if_valid(&m->reference_digests, name, text);
    return SL_OK;
}

static sl_rc parse_mhl_end_tag(void *ctx, const char *namespace_uri, const char *name,
                               unsigned depth, struct sl_view text, struct sl_err *err)
{
    struct sl_mhl_manifest *m = ctx;

    (void)namespace_uri;
    if (m->state == IN_HASH && depth == (m->is_classic ? 2 : 3))
        return emit_file_record(m, err);
    if (m->state == IN_HASH && depth == (m->is_classic ? 3 : 4))
        return parse_file_field(m, name, text, err);
    if (m->state == IN_FOLDER)
        return depth == 3 ? emit_folder_record(m, name, err)
                          : parse_folder_field(m, name, depth, text, err);
    if (m->state == IN_IGNORE && depth == 4 && strcmp(name, "pattern") == 0)
        return m->callbacks.on_pattern != NULL
                   ? m->callbacks.on_pattern(m->callbacks.ctx, text, err)
                   : SL_OK;
    if (m->state == IN_REFERENCE && depth == 4)
        return parse_reference_field(m, name, text, err);
    if (m->state == IN_REFERENCE && depth == 3) {
        m->state = ELSEWHERE;
        return m->callbacks.on_reference != NULL
                   ? m->callbacks.on_reference(m->callbacks.ctx, sl_buf_view(&m->path),
                                               &m->reference_digests, err)
                   : SL_OK;
    }
    if (depth == 2 || (m->state == IN_IGNORE && depth == 3))
        m->state = ELSEWHERE;
    return SL_OK;
}

sl_rc sl_mhl_manifest_parser_new(struct sl_xml_parser *parser,
                                 const struct sl_mhl_manifest_callbacks *callbacks,
                                 struct sl_mhl_manifest **ret, struct sl_err *err)
{
    SL_AUTO_FREE(mhl_manifest) *m = calloc(1, sizeof *m);

    SL_TRY(sl_check_alloc(m, err));
    m->callbacks = *callbacks;
    m->path = sl_buf_upto(SL_XML_TEXT_MAX);
    m->previous = sl_buf_upto(SL_XML_TEXT_MAX);
    m->xml = (struct sl_xml_document){ .parser = parser,
                                       .callbacks = { m, parse_mhl_start_tag, parse_mhl_end_tag },
                                       .bytes_max = SL_MHL_MANIFEST_BYTES_MAX };
    *ret = SL_TAKE(m);
    return SL_OK;
}

void sl_mhl_manifest_free(struct sl_mhl_manifest *m)
{
    if (m == NULL)
        return;
    sl_xml_document_clear(&m->xml);
    sl_buf_clear(&m->path);
    sl_buf_clear(&m->previous);
    free(m);
}

void sl_mhl_manifest_allow_non_utf8(struct sl_mhl_manifest *m)
{
    m->xml.needs_decoding = true;
}

sl_rc sl_mhl_manifest_parse(struct sl_mhl_manifest *m, struct sl_view in, struct sl_err *err)
{
    return sl_xml_document_parse_bytes(&m->xml, in, err);
}

sl_rc sl_mhl_manifest_parse_end(struct sl_mhl_manifest *m, struct sl_err *err)
{
    return sl_xml_document_end(&m->xml, err);
}
