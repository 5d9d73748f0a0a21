/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Passes the files read during an offload to the MHL check (mhl/check.h) and the MHL writer
 * (mhl/write.h), and turns the findings into reasons and remarks for the verdict.
 */
#include "offload/mhl_manifests.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "card/camera_index.h"
#include "offload/internal.h"
#include "xml/parser.h"

#define FOLDER "ascmhl"
#define CHAIN  FOLDER "/ascmhl_chain.xml"

/* ---- finding the manifests before the card is read ---- */

/* On a case-insensitive file system, the name may have any case. If the card has chain files in
 * several spellings, the caller prefers the standard one. */
static bool path_equals_ignoring_case(const struct sl_card_item *item, const char *name)
{
    return item->path_bytes == strlen(name) && strcasecmp(item->path, name) == 0;
}

void sl_offload_mhl_note_if_manifest(struct offload *o, const struct sl_card_item *item)
{
    struct offload_mhl *mhl = &o->mhl;
    bool is_file = item->type == SL_CARD_FILE;

    /* sl_offload_mhl_begin() reports any error. */
    if (mhl->scan_error.rc == SL_OK)
        (void)sl_mhl_locations_add_if_manifest(&mhl->locations, item, &mhl->scan_error);
    mhl->bytes += is_file && item->is_mhl ? item->stamp.size : 0;
    if (is_file && item->is_mhl && item->stamp.mtime_s > mhl->newest_s)
        mhl->newest_s = item->stamp.mtime_s;
    mhl->has_history |= item->type == SL_CARD_FOLDER && path_equals_ignoring_case(item, FOLDER);
    mhl->folder_name_taken |= is_file && path_equals_ignoring_case(item, FOLDER);
    if (is_file && path_equals_ignoring_case(item, CHAIN) && strcmp(mhl->chain_path, CHAIN) != 0)
        memcpy(mhl->chain_path, item->path, sizeof CHAIN);
}

/* ---- findings of the MHL check ---- */

static void record_mismatch(struct offload_mhl *mhl, const struct sl_err *message)
{
    if (mhl->differing < SL_OFFLOAD_MHL_SHOWN)
        mhl->shown[mhl->differing] = *message;
    mhl->differing++;
}

static sl_rc record_mhl_finding(void *ctx, enum sl_mhl_finding finding, struct sl_view path,
                                const char *detail, struct sl_err *err)
{
    struct offload_mhl *mhl = ctx;
    /* The reader's current item is the subject of the finding only if the file is new or
     * altered. */
    const struct sl_card_item *item = mhl->offload->reader.item;
    const bool is_index =
        finding == SL_MHL_ALTERED && sl_camera_is_index_file(path, item->stamp.size);
    char name[90];
    struct sl_err message;

    (void)err;
    mhl->has_new_clips |=
        finding == SL_MHL_NEW && !item->is_os_file && sl_camera_is_known_name(item);
    /* These findings are harmless: either no manifest has a hash for the file, or its content was
     * found under another path. */
    if (finding == SL_MHL_NEW || finding == SL_MHL_UNHASHED || finding == SL_MHL_MOVED)
        return SL_OK;
    if (sl_offload_mhl_is_due_to_clearing(mhl->offload, finding))
        return SL_OK;
    if (finding == SL_MHL_MISSING && sl_offload_mhl_is_declared_deleted(mhl->offload, path)) {
        mhl->deleted++;
        return SL_OK;
    }
    if (finding == SL_MHL_REWRITTEN || (is_index && item->stamp.mtime_s >= mhl->newest_s)) {
        mhl->rewritten++;
        return SL_OK;
    }
    if (finding == SL_MHL_MISSING)
        detail = _("if you deleted it, use --deleted PATH");
    (void)sl_message_escape(path, name, sizeof name);
    /* The verdict shows this text in its list of what is missing. The prefix makes clear that a
     * check failed, not that the file is absent. */
    (void)sl_fail_as(&message, SL_E_UNSAFE, SL_TAG("mhl-mismatch", .file = name),
                     _("the card's MHL check failed: '%s': %s%s%s%s"), name,
                     sl_mhl_finding_text(finding), detail[0] != '\0' ? " (" : "", detail,
                     detail[0] != '\0' ? ")" : "");
    if (!is_index)
        record_mismatch(mhl, &message);
    else if (mhl->older_indexes < SL_OFFLOAD_MHL_SHOWN)
        mhl->older_shown[mhl->older_indexes] = message;
    mhl->older_indexes += is_index;
    return SL_OK;
}

static void judge_camera_indexes(struct offload_mhl *mhl)
{
    if (sl_offload_camera_rewrote_indexes(mhl->offload))
        mhl->rewritten += mhl->older_indexes;
    else
        for (uint64_t i = 0; i < mhl->older_indexes; i++)
            record_mismatch(mhl, i < SL_OFFLOAD_MHL_SHOWN ? &mhl->older_shown[i]
                                                          : &(struct sl_err){ 0 });
}

static sl_rc check_cancel(void *ctx, struct sl_err *err)
{
    const struct offload_mhl *mhl = ctx;

    return sl_reporter_check_cancelled(mhl->offload->args->reporter, err);
}

static bool is_mhl_check_active(const struct offload_mhl *mhl)
{
    return mhl->check != NULL && mhl->parser_failure.rc == SL_OK;
}

/* Without the XML parser the check ends and the card is not safe to format, but the footage is
 * still saved. Any other failure ends the offload. */
static sl_rc tolerate_xml_parser_failure(struct offload_mhl *mhl, const struct sl_err *cause,
                                         struct sl_err *err)
{
    if (!sl_xml_is_helper_failure(cause))
        return sl_fail_from(err, cause->rc, cause);
    mhl->parser_failure = *cause;
    /* A new checksum manifest (MHL generation) is still completed if it was begun, but none is
     * started now. */
    mhl->writes_generation = mhl->writer != NULL;
    sl_reporter_warn(mhl->offload->args->reporter, SL_CAUSE(cause), "%s", cause->text);
    return SL_OK;
}

sl_rc sl_offload_mhl_begin(struct offload *o, bool writes_generation, struct sl_err *err)
{
    struct offload_mhl *mhl = &o->mhl;
    struct sl_mhl_check_args args = { .card = o->card,
                                      .locations = &mhl->locations,
                                      .os = o->os,
                                      .on_finding = record_mhl_finding,
                                      .ctx = mhl,
                                      .check_cancel = check_cancel,
                                      .reads_all = true };
    struct sl_err cause = { 0 };

    /* The card has too many manifests to check. That prevents "safe to format", but the footage is
     * still saved. */
    if (mhl->scan_error.rc == SL_E_USAGE) {
        record_mismatch(mhl, &mhl->scan_error);
        return SL_OK;
    }
    if (mhl->scan_error.rc != SL_OK)
        return sl_fail_from(err, mhl->scan_error.rc, &mhl->scan_error);
    mhl->offload = o;
    mhl->writes_generation =
        writes_generation && !mhl->folder_name_taken && o->args->proxy_run == NULL;
    if (mhl->locations.count > 0 && sl_mhl_check_new(&args, &mhl->check, &cause) != SL_OK)
        SL_TRY(tolerate_xml_parser_failure(mhl, &cause, err));
    return sl_digest_set_new(&mhl->hashes, err);
}

/* ---- starting a new ASC MHL generation ---- */

static sl_rc append_to_scratch(void *ctx, struct sl_view bytes, struct sl_err *err)
{
    return sl_scratch_append(ctx, bytes, err);
}

static sl_rc patch_scratch_start(void *ctx, struct sl_view first_bytes, struct sl_err *err)
{
    (void)err;
    sl_scratch_overwrite_start(ctx, first_bytes);
    return SL_OK;
}

static unsigned hash_kinds_to_write(const struct offload *o)
{
    return SL_HASH_BIT(SL_HASH_XXH128) | (o->args->mhl.c4 ? SL_HASH_BIT(SL_HASH_C4) : 0);
}

/* Registers the new manifest and chain file, in the card's ascmhl folder or in a generated one. */
static sl_rc add_new_mhl_files_to_roll(struct offload *o, uint32_t number, struct sl_err *err)
{
    struct offload_mhl *mhl = &o->mhl;
    struct sl_view roll = sl_view_of(o->args->roll);
    const char *chain = mhl->extends_history ? mhl->chain_path : CHAIN;
    char name[SL_NAME_MAX + 1], path[SL_NAME_MAX + sizeof CHAIN];
    struct generated_file *folder = NULL;

    SL_TRY(sl_mhl_make_manifest_name(number, roll, o->state.started_s, name, err));
    (void)snprintf(path, sizeof path, "%.*s/%s", (int)strlen(FOLDER), chain, name);
    if (!mhl->extends_history)
        SL_TRY(sl_generated_files_add(o, "mhl", FOLDER, true, &folder, err));
    SL_TRY(sl_generated_files_add(o, "mhl", path, false, &mhl->manifest, err));
    return sl_generated_files_add(o, "mhl", chain, false, &mhl->chain, err);
}

/* This runs when the walk enters the card's root. An intact MHL history is extended. A damaged one
 * has already been reported, and is left unchanged. */
static sl_rc begin_mhl_generation(struct offload *o, struct sl_err *err)
{
    static const struct sl_view root = { (const uint8_t *)".", 1 };
    struct offload_mhl *mhl = &o->mhl;
    struct sl_mhl_history_view h = { 0 };
    uint32_t number = 1;

    mhl->extends_history = mhl->check != NULL && sl_mhl_check_get_history(mhl->check, root, &h);
    mhl->writes_generation =
        mhl->extends_history
            ? h.intact && h.chain->count < SL_MHL_GENERATIONS_MAX && mhl->chain_path[0] != '\0'
            : !mhl->has_history;
    mhl->extends_history = mhl->extends_history && mhl->writes_generation;
    if (!mhl->writes_generation)
        return SL_OK;
    if (mhl->extends_history && h.chain->count > 0)
        number = h.chain->links[h.chain->count - 1].number + 1;
    SL_TRY(add_new_mhl_files_to_roll(o, number, err));
    struct sl_mhl_writer_args args = { .now_s = o->state.started_s,
                                       .transfer = true,
                                       .hashes = hash_kinds_to_write(o),
                                       .tool = "safelight",
                                       .tool_version = SL_VERSION_TEXT,
                                       .hostname = o->args->mhl.hostname,
                                       .author = o->args->mhl.author,
                                       .location = o->args->mhl.location,
                                       .comment = o->args->mhl.comment,
                                       .ignore = h.ignore,
                                       .spill = o->spill };
    struct sl_mhl_sink sink = { mhl->manifest->content, append_to_scratch, patch_scratch_start };
    return sl_mhl_writer_new(&args, &sink, &mhl->writer, err);
}

/* ---- checking each file or folder against the card's MHL, and adding it to the new one ---- */

sl_rc sl_offload_mhl_visit_folder(struct offload *o, struct sl_err *err)
{
    struct offload_mhl *mhl = &o->mhl;
    const struct sl_card_item *item = o->reader.item;
    struct sl_view path = sl_card_item_path(item);
    struct sl_err cause = { 0 };

    if (o->reader.generated_item != NULL)
        return SL_OK;
    if (is_mhl_check_active(mhl) && sl_mhl_check_enter_folder(mhl->check, path, &cause) != SL_OK)
        SL_TRY(tolerate_xml_parser_failure(mhl, &cause, err));
    if (mhl->writes_generation && mhl->writer == NULL)
        SL_TRY(begin_mhl_generation(o, err));
    return mhl->writer != NULL
               ? sl_mhl_writer_add_folder(mhl->writer, path, item->stamp.mtime_s, err)
               : SL_OK;
}

sl_rc sl_offload_mhl_note_if_unreadable(struct offload *o, struct sl_err *err)
{
    const struct sl_card_item *item = o->reader.item;

    return is_mhl_check_active(&o->mhl) &&
                   (item->type == SL_CARD_OS_DENIED || item->type == SL_CARD_UNREADABLE)
               ? sl_mhl_check_note_unreadable_folder(o->mhl.check, sl_card_item_path(item), err)
               : SL_OK;
}

/* Starts only the extra hashes, because the offload always computes SHA-256 and XXH128. */
sl_rc sl_offload_mhl_start_extra_hashes(struct offload *o, struct sl_err *err)
{
    struct offload_mhl *mhl = &o->mhl;
    unsigned kinds = 0;

    mhl->extra_hashes = 0;
    if (o->reader.generated_item != NULL)
        return SL_OK;
    if (is_mhl_check_active(mhl))
        SL_TRY(sl_mhl_check_begin_file_get_hash_kinds(mhl->check, sl_card_item_path(o->reader.item),
                                                      &kinds, err));
    if (mhl->writer != NULL)
        kinds |= hash_kinds_to_write(o);
    mhl->extra_hashes = kinds & ~(SL_HASH_BIT(SL_HASH_XXH128) | SL_HASH_BIT(SL_HASH_SHA256));
    return mhl->extra_hashes != 0 ? sl_digest_set_start(mhl->hashes, mhl->extra_hashes, err)
                                  : SL_OK;
}

void sl_offload_mhl_update_extra_hashes(struct offload *o, struct sl_view bytes)
{
    if (o->mhl.extra_hashes != 0)
        sl_digest_set_update(o->mhl.hashes, bytes);
}

bool sl_offload_item_is_old_mhl_chain(const struct offload *o)
{
    return o->reader.generated_item == NULL && o->mhl.extends_history &&
           strcmp(o->reader.item->path, o->mhl.chain_path) == 0;
}

bool sl_offload_mhl_write_was_skipped(const struct offload *o)
{
    return o->mhl.parser_failure.rc != SL_OK && o->mhl.writer == NULL;
}

static sl_rc add_file_to_generation(struct offload_mhl *mhl, const struct sl_card_item *item,
                                    const struct sl_digests *d, enum sl_mhl_file_result result,
                                    struct sl_err *err)
{
    struct sl_mhl_file_info file = { .path = sl_card_item_path(item),
                                     .size = item->stamp.size,
                                     .mtime_s = item->stamp.mtime_s,
                                     .digests = d,
                                     .action = sl_mhl_action_for_result(result) };

    return sl_mhl_writer_add_file(mhl->writer, &file, err);
}

sl_rc sl_offload_mhl_visit_file(struct offload *o, const struct sl_content_digest *d,
                                struct sl_err *err)
{
    struct offload_mhl *mhl = &o->mhl;
    const struct sl_card_item *item = o->reader.item;
    enum sl_mhl_file_result result = SL_MHL_FILE_IGNORED;
    struct sl_digests digests = { 0 };

    if (o->reader.generated_item != NULL)
        return SL_OK;
    if (mhl->extra_hashes != 0)
        sl_digest_set_finish(mhl->hashes, &digests);
    memcpy(digests.at[SL_HASH_XXH128], d->xxh128, sizeof d->xxh128);
    memcpy(digests.at[SL_HASH_SHA256], d->sha256, sizeof d->sha256);
    digests.present |= SL_HASH_BIT(SL_HASH_XXH128) | SL_HASH_BIT(SL_HASH_SHA256);
    mhl->last_digests = digests;
    if (sl_offload_item_is_old_mhl_chain(o))
        memcpy(mhl->old_chain_hash, d->sha256, sizeof mhl->old_chain_hash);
    if (is_mhl_check_active(mhl))
        SL_TRY(sl_mhl_check_file(mhl->check, sl_card_item_path(item), item->stamp.size, &digests,
                                 &result, err));
    else if (mhl->parser_failure.rc != SL_OK)
        result = SL_MHL_FILE_UNCOMPARED;
    /* Record the index's new hash as valid. MHL tools never compare a hash that is marked "failed",
     * so no copy of the index could be verified. */
    if (result == SL_MHL_FILE_ALTERED &&
        sl_camera_is_index_file(sl_card_item_path(item), item->stamp.size))
        result = SL_MHL_FILE_REWRITTEN;
    return mhl->writer != NULL ? add_file_to_generation(mhl, item, &digests, result, err) : SL_OK;
}

/* ---- finishing the new MHL generation and the check of the card's MHL ---- */

static sl_rc compute_manifest_c4_hash(struct offload_mhl *mhl, uint8_t ret[SL_HASH_BYTES_MAX],
                                      struct sl_err *err)
{
    const struct sl_scratch *text = mhl->manifest->content;
    uint64_t size = sl_scratch_bytes(text);
    struct sl_digests d;
    uint8_t piece[64u << 10];

    sl_rc rc = sl_digest_set_start(mhl->hashes, SL_HASH_BIT(SL_HASH_C4), err);
    for (uint64_t at = 0; at < size && rc == SL_OK;) {
        size_t len = size - at < sizeof piece ? (size_t)(size - at) : sizeof piece;
        rc = sl_scratch_read(text, at, piece, len, err);
        if (rc == SL_OK)
            sl_digest_set_update(mhl->hashes, (struct sl_view){ piece, len });
        at += len;
    }
    sl_wipe(piece, sizeof piece);
    SL_TRY(rc);
    sl_digest_set_finish(mhl->hashes, &d);
    memcpy(ret, d.at[SL_HASH_C4], SL_HASH_BYTES_MAX);
    return SL_OK;
}

/* Copies the links of the card's MHL chain unchanged, and appends one for the new manifest. */
static sl_rc append_manifest_to_mhl_chain(struct offload *o, struct sl_mhl_chain *chain,
                                          struct sl_err *err)
{
    static const struct sl_view root = { (const uint8_t *)".", 1 };
    struct offload_mhl *mhl = &o->mhl;
    struct sl_mhl_history_view h = { 0 };
    struct sl_mhl_chain_link new_link = { .number = 1 };

    if (mhl->extends_history && sl_mhl_check_get_history(mhl->check, root, &h))
        for (size_t i = 0; i < h.chain->count; i++)
            SL_TRY(sl_mhl_chain_add(chain, &h.chain->links[i], err));
    if (chain->count > 0)
        new_link.number = chain->links[chain->count - 1].number + 1;
    (void)snprintf(new_link.path, sizeof new_link.path, "%s", strchr(mhl->manifest->path, '/') + 1);
    SL_TRY(compute_manifest_c4_hash(mhl, new_link.c4, err));
    return sl_mhl_chain_add(chain, &new_link, err);
}

static sl_rc end_mhl_generation(struct offload *o, struct sl_err *err)
{
    SL_AUTO_CLEAR(mhl_chain) chain = { 0 };
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MHL_CHAIN_BYTES_MAX);
    struct offload_mhl *mhl = &o->mhl;
    struct sl_mhl_folder_hashes hashes;
    struct sl_mhl_chain_head chain_head;

    SL_TRY(sl_mhl_writer_end(mhl->writer, &hashes, err));
    SL_TRY(append_manifest_to_mhl_chain(o, &chain, err));
    SL_TRY(sl_mhl_chain_write(&chain, &text, err));
    if (!sl_mhl_chain_hash_first_links(&chain, (uint32_t)chain.count, &chain_head))
        return sl_fail_memory(err);
    mhl->chain->chain_head.generations = chain_head.generations;
    memcpy(mhl->chain->chain_head.sha256, chain_head.sha256, sizeof chain_head.sha256);
    mhl->chain->replaces = mhl->extends_history;
    memcpy(mhl->chain->replaced_hash, mhl->old_chain_hash, sizeof mhl->old_chain_hash);
    return sl_scratch_append(mhl->chain->content, sl_buf_view(&text), err);
}

sl_rc sl_offload_mhl_finish(struct offload *o, struct sl_err *err)
{
    struct offload_mhl *mhl = &o->mhl;

    if (mhl->writer != NULL)
        SL_TRY(end_mhl_generation(o, err));
    if (mhl->check == NULL)
        return SL_OK;
    if (is_mhl_check_active(mhl))
        SL_TRY(sl_mhl_check_finish(mhl->check, err));
    judge_camera_indexes(mhl);
    mhl->counts = *sl_mhl_check_get_counts(mhl->check);
    return SL_OK;
}

void sl_offload_mhl_reset(struct offload *o)
{
    struct offload_mhl *mhl = &o->mhl;

    sl_mhl_check_free(SL_TAKE(mhl->check));
    sl_mhl_writer_free(SL_TAKE(mhl->writer));
    sl_digest_set_free(SL_TAKE(mhl->hashes));
    mhl->extra_hashes = 0;
    mhl->differing = mhl->deleted = mhl->rewritten = mhl->older_indexes = 0;
    mhl->has_new_clips = mhl->writes_generation = mhl->extends_history = false;
    mhl->manifest = mhl->chain = NULL;
    mhl->parser_failure = (struct sl_err){ 0 };
    mhl->counts = (struct sl_mhl_counts){ 0 };
}

void sl_offload_mhl_free_memory(struct offload *o)
{
    sl_mhl_check_free(SL_TAKE(o->mhl.check));
    sl_mhl_writer_free(SL_TAKE(o->mhl.writer));
    sl_mhl_locations_clear(&o->mhl.locations);
    sl_table_clear(&o->link_targets); /* Its pages belong to this pager too. */
    o->link_targets = (struct sl_table){ 0 };
    sl_pager_clear(&o->mhl.pager);
}

/* ---- results of the MHL check, for the verdict ---- */

struct sl_verdict_mhl sl_offload_mhl_get_counts(const struct offload *o)
{
    const struct sl_mhl_counts *n = &o->mhl.counts;
    struct sl_verdict_mhl ret = { .histories = n->histories,
                                  .generations = n->generations,
                                  .lists = n->standalone,
                                  .agreed = n->matched,
                                  .existed = n->existed,
                                  .altered = n->found[SL_MHL_ALTERED],
                                  .missing = n->found[SL_MHL_MISSING],
                                  .fresh = n->found[SL_MHL_NEW],
                                  .uncompared =
                                      n->found[SL_MHL_UNCOMPARED] + n->found[SL_MHL_UNHASHED],
                                  .folders_altered = n->found[SL_MHL_FOLDER_ALTERED],
                                  .moved = n->found[SL_MHL_MOVED] };

    for (int i = 0; i < SL_MHL_FINDING_COUNT; i++)
        ret.faults += sl_mhl_finding_is_about_file((enum sl_mhl_finding)i) ? 0 : n->found[i];
    return ret;
}

void sl_offload_mhl_add_verdict_facts(const struct offload *o, struct sl_verdict_facts *f)
{
    const struct offload_mhl *mhl = &o->mhl;
    uint64_t matched = mhl->counts.matched + mhl->counts.existed,
             unlisted = mhl->counts.found[SL_MHL_NEW];
    uint64_t unhashed = mhl->counts.found[SL_MHL_UNHASHED], moved = mhl->counts.found[SL_MHL_MOVED];

    if (mhl->parser_failure.rc != SL_OK)
        sl_verdict_set_reason_text(
            f, SL_UNSAFE_MHL_UNCHECKED, SL_TAG("mhl-unchecked", .cause = &mhl->parser_failure),
            _("the card was not compared with its checksum manifest (MHL): %.*s"),
            (int)strcspn(mhl->parser_failure.text, "\n"), mhl->parser_failure.text);
    for (uint64_t i = 0; i < mhl->differing && i < SL_OFFLOAD_MHL_SHOWN; i++)
        sl_verdict_set_reason_from(f, SL_UNSAFE_MHL_MISMATCH, &mhl->shown[i]);
    if (mhl->differing > SL_OFFLOAD_MHL_SHOWN)
        sl_verdict_set_reason_text(
            f, SL_UNSAFE_MHL_MISMATCH,
            SL_TAG("more", .count = SL_NUMBER(mhl->differing - SL_OFFLOAD_MHL_SHOWN)),
            _("%" PRIu64 " more items do not match the checksum manifests (MHL) on the card"),
            mhl->differing - SL_OFFLOAD_MHL_SHOWN);
    if (is_mhl_check_active(mhl) && mhl->differing == 0 && (matched > 0 || unhashed == 0))
        sl_verdict_set_reason_text(
            f, SL_REMARK, SL_TAG("mhl-agreed", .count = SL_NUMBER(matched)),
            _("files that match the checksum manifest (MHL) on the card: %" PRIu64), matched);
    if (mhl->folder_name_taken)
        sl_verdict_set_reason_text(
            f, SL_REMARK, SL_TAG("mhl-incomplete"),
            _("no checksum manifest (MHL) was written for the roll: a file on the card "
              "is named 'ascmhl', the name that the manifest's folder needs"));
    if (moved > 0)
        sl_verdict_set_reason_text(
            f, SL_REMARK, SL_TAG("mhl-moved", .count = SL_NUMBER(moved)),
            _("files in the card's checksum manifest (MHL) that were found unchanged "
              "under another path: %" PRIu64),
            moved);
    if (mhl->deleted > 0)
        sl_verdict_set_reason_text(
            f, SL_REMARK, SL_TAG("mhl-deleted"),
            _("files in the card's checksum manifest (MHL) that you declared as deleted "
              "on purpose: %" PRIu64),
            mhl->deleted);
    if (mhl->rewritten > 0)
        sl_verdict_set_reason_text(
            f, SL_REMARK, SL_TAG("mhl-index-changed", .count = SL_NUMBER(mhl->rewritten)),
            _("index files (not clips) that the camera rewrote after the card's checksum "
              "manifest (MHL) was written: %" PRIu64),
            mhl->rewritten);
    if (unlisted > 0)
        sl_verdict_set_reason_text(
            f, SL_REMARK, SL_TAG("mhl-uncompared", .count = SL_NUMBER(unlisted)),
            _("files that are not in any checksum manifest (MHL) on the card: %" PRIu64), unlisted);
    if (unhashed > 0)
        sl_verdict_set_reason_text(
            f, SL_REMARK, SL_TAG("mhl-uncompared", .count = SL_NUMBER(unhashed)),
            _("files that were not compared, because the card's checksum manifest (MHL) "
              "lists them without a checksum: %" PRIu64),
            unhashed);
}
