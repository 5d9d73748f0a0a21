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

#define SHOWN_MOST (sizeof((struct lists){ 0 }).shown[0] - 1)

/* ---- before the reading ---- */

/* Where a disk does not tell letters from their other case it may be spelled in any; where it does,
 * only the right spelling is meant. */
static bool is_called(const struct sl_card_item *item, const char *name)
{
    return item->path_bytes == strlen(name) && strcasecmp(item->path, name) == 0;
}

void sl_lists_see(struct offload *o, const struct sl_card_item *item)
{
    struct lists *l = &o->lists;
    bool file = item->type == SL_CARD_FILE;

    if (l->seeing.rc == SL_OK)
        (void)sl_mhl_places_note(&l->places, item, &l->seeing); /* sl_lists_begin() looks */
    l->bytes += file && item->mhl ? item->stamp.size : 0;
    if (file && item->mhl && item->stamp.mtime_s > l->newest_s)
        l->newest_s = item->stamp.mtime_s;
    l->has_history |= item->type == SL_CARD_FOLDER && is_called(item, FOLDER);
    l->in_the_way |= file && is_called(item, FOLDER);
    if (file && is_called(item, CHAIN) && strcmp(l->chain_path, CHAIN) != 0)
        memcpy(l->chain_path, item->path, sizeof CHAIN);
}

/* ---- what the check finds ---- */

/* Cut where it is too long, but never within a character. */
static void keep_words(struct lists *l, const char *text)
{
    size_t len = strnlen(text, SHOWN_MOST);

    while (len > 0 && (text[len] & 0xc0) == 0x80)
        len--;
    if (l->differing < SL_LISTS_SHOWN)
        (void)snprintf(l->shown[l->differing], sizeof l->shown[0], "%.*s", (int)len, text);
    l->differing++;
}

static sl_rc found(void *who, enum sl_mhl_finding what, struct sl_view path, const char *detail,
                   struct sl_err *err)
{
    struct lists *l = who;
    const struct sl_card_item *item = l->of->reader.item; /* if the file is new or altered */
    const bool is_index = what == SL_MHL_ALTERED && sl_camera_is_index(path, item->stamp.size);
    char name[90], text[sizeof l->older_shown[0]];

    (void)err;
    l->has_new_clips |= what == SL_MHL_NEW && !item->of_system && sl_maker_knows(item);
    /* No list says what it should be; or its bytes are there. */
    if (what == SL_MHL_NEW || what == SL_MHL_UNHASHED || what == SL_MHL_MOVED)
        return SL_OK;
    if (sl_excused_cleared(l->of, what))
        return SL_OK;
    if (what == SL_MHL_MISSING && sl_excused_deleted(l->of, path)) {
        l->deleted++;
        return SL_OK;
    }
    if (what == SL_MHL_REWRITTEN || (is_index && item->stamp.mtime_s >= l->newest_s)) {
        l->rewritten++;
        return SL_OK;
    }
    if (what == SL_MHL_MISSING)
        detail = _("if you deleted it, use --deleted PATH");
    /* It stands in a list of what is missing: the file is not, its good word is. */
    (void)snprintf(text, sizeof text, _("the card's MHL check failed: '%s': %s%s%s%s"),
                   sl_plain(path, name, sizeof name), sl_mhl_finding_words(what),
                   detail[0] != '\0' ? " (" : "", detail, detail[0] != '\0' ? ")" : "");
    if (!is_index)
        keep_words(l, text);
    else if (l->older_indexes < SL_LISTS_SHOWN)
        (void)snprintf(l->older_shown[l->older_indexes], sizeof text, "%s", text);
    l->older_indexes += is_index;
    return SL_OK;
}

static void judge_older_indexes(struct lists *l)
{
    if (sl_excused_rewritten(l->of))
        l->rewritten += l->older_indexes;
    else
        for (uint64_t i = 0; i < l->older_indexes; i++)
            keep_words(l, i < SL_LISTS_SHOWN ? l->older_shown[i] : "");
}

static sl_rc check_cancel(void *who, struct sl_err *err)
{
    const struct lists *l = who;

    return sl_reporter_go_on(l->of->in->voice, err);
}

static bool is_checking(const struct lists *l)
{
    return l->check != NULL && l->parser_failure.rc == SL_OK;
}

/* Without the XML parser the check ends and the card is not safe to format, but the footage is
 * still saved. Any other failure ends the offload. */
static sl_rc check_failed(struct lists *l, const struct sl_err *why, struct sl_err *err)
{
    if (!sl_xml_is_program_failure(why))
        return SL_FAIL_AS(why->kind, err, why->rc, "%s", why->text);
    l->parser_failure = *why;
    l->writes = l->writer != NULL; /* only a generation that is begun is completed */
    l->of->in->voice->say(l->of->in->voice->who, SL_SAY_WARNING, why->text);
    return SL_OK;
}

sl_rc sl_lists_begin(struct offload *o, bool writes, struct sl_err *err)
{
    struct lists *l = &o->lists;
    struct sl_mhl_check_how how = { .card = o->card,
                                    .places = &l->places,
                                    .os = o->os,
                                    .each = found,
                                    .who = l,
                                    .check_cancel = check_cancel,
                                    .reads_all = true };
    struct sl_err why = { 0 };

    if (l->seeing.rc == SL_E_USAGE) { /* more than can be compared with: no reason not to offload */
        keep_words(l, l->seeing.text);
        return SL_OK;
    }
    if (l->seeing.rc != SL_OK)
        return sl_fail(err, l->seeing.rc, "%s", l->seeing.text);
    l->of = o;
    l->writes = writes && !l->in_the_way && o->in->copies == NULL;
    if (l->places.count > 0 && sl_mhl_check_new(&how, &l->check, &why) != SL_OK)
        SL_TRY(check_failed(l, &why, err));
    return sl_digest_set_new(&l->hashes, err);
}

/* ---- our generation ---- */

static sl_rc put_text(void *who, struct sl_view bytes, struct sl_err *err)
{
    return sl_scratch_put(who, bytes, err);
}

static sl_rc patch_text(void *who, struct sl_view first_bytes, struct sl_err *err)
{
    (void)err;
    sl_scratch_patch(who, first_bytes);
    return SL_OK;
}

static unsigned hashes_of(const struct offload *o)
{
    return SL_HASH_BIT(SL_HASH_XXH128) | (o->in->mhl.c4 ? SL_HASH_BIT(SL_HASH_C4) : 0);
}

/* The files that it will have, in the folder that the card has or in one of our own. */
static sl_rc name_files(struct offload *o, uint32_t number, struct sl_err *err)
{
    struct lists *l = &o->lists;
    struct sl_view roll = sl_view_of(o->in->roll);
    const char *chain = l->extends ? l->chain_path : CHAIN;
    char name[SL_NAME_MAX + 1], path[SL_NAME_MAX + sizeof CHAIN];
    struct made *folder = NULL;

    SL_TRY(sl_mhl_manifest_name(number, roll, o->state.begun_s, name, err));
    (void)snprintf(path, sizeof path, "%.*s/%s", (int)strlen(FOLDER), chain, name);
    if (!l->extends)
        SL_TRY(sl_made_add(o, "mhl", FOLDER, true, &folder, err));
    SL_TRY(sl_made_add(o, "mhl", path, false, &l->manifest, err));
    return sl_made_add(o, "mhl", chain, false, &l->chain, err);
}

/* The card's own folder is open: a history that is whole is made longer; one that is not has been
 * told, and stays as it is. */
static sl_rc begin_generation(struct offload *o, struct sl_err *err)
{
    static const struct sl_view card = { (const uint8_t *)".", 1 };
    struct lists *l = &o->lists;
    struct sl_mhl_history_view h = { 0 };
    uint32_t number = 1;

    l->extends = l->check != NULL && sl_mhl_check_history(l->check, card, &h);
    l->writes = l->extends
                    ? h.whole && h.chain->count < SL_MHL_GENERATIONS_MAX && l->chain_path[0] != '\0'
                    : !l->has_history;
    l->extends = l->extends && l->writes;
    if (!l->writes)
        return SL_OK;
    if (l->extends && h.chain->count > 0)
        number = h.chain->links[h.chain->count - 1].number + 1;
    SL_TRY(name_files(o, number, err));
    struct sl_mhl_write how = { .now_s = o->state.begun_s,
                                .transfer = true,
                                .hashes = hashes_of(o),
                                .tool = "safelight",
                                .tool_version = SL_VERSION_TEXT,
                                .hostname = o->in->mhl.hostname,
                                .author = o->in->mhl.author,
                                .location = o->in->mhl.location,
                                .comment = o->in->mhl.comment,
                                .ignore = h.ignore,
                                .aside = o->aside };
    struct sl_mhl_sink sink = { l->manifest->text, put_text, patch_text };
    return sl_mhl_writer_new(&how, &sink, &l->writer, err);
}

/* ---- the walk ---- */

sl_rc sl_lists_folder(struct offload *o, struct sl_err *err)
{
    struct lists *l = &o->lists;
    const struct sl_card_item *item = o->reader.item;
    struct sl_view path = sl_card_path(item);
    struct sl_err why = { 0 };

    if (o->reader.at_made != NULL)
        return SL_OK;
    if (is_checking(l) && sl_mhl_check_folder(l->check, path, &why) != SL_OK)
        SL_TRY(check_failed(l, &why, err));
    if (l->writes && l->writer == NULL)
        SL_TRY(begin_generation(o, err));
    return l->writer != NULL ? sl_mhl_writer_folder(l->writer, path, item->stamp.mtime_s, err)
                             : SL_OK;
}

sl_rc sl_lists_closed(struct offload *o, struct sl_err *err)
{
    const struct sl_card_item *item = o->reader.item;

    return is_checking(&o->lists) && (item->type == SL_CARD_SYSTEM || item->type == SL_CARD_UNREAD)
               ? sl_mhl_check_closed(o->lists.check, sl_card_path(item), err)
               : SL_OK;
}

/* SHA-256 and XXH128 run in any case. */
sl_rc sl_lists_file(struct offload *o, struct sl_err *err)
{
    struct lists *l = &o->lists;
    unsigned wants = 0;

    l->running = 0;
    if (o->reader.at_made != NULL)
        return SL_OK;
    if (is_checking(l))
        SL_TRY(sl_mhl_check_wants(l->check, sl_card_path(o->reader.item), &wants, err));
    if (l->writer != NULL)
        wants |= hashes_of(o);
    l->running = wants & ~(SL_HASH_BIT(SL_HASH_XXH128) | SL_HASH_BIT(SL_HASH_SHA256));
    return l->running != 0 ? sl_digest_set_start(l->hashes, l->running, err) : SL_OK;
}

void sl_lists_bytes(struct offload *o, struct sl_view bytes)
{
    if (o->lists.running != 0)
        sl_digest_set_put(o->lists.hashes, bytes);
}

bool sl_lists_replace(const struct offload *o)
{
    return o->reader.at_made == NULL && o->lists.extends &&
           strcmp(o->reader.item->path, o->lists.chain_path) == 0;
}

bool sl_lists_generation_skipped(const struct offload *o)
{
    return o->lists.parser_failure.rc != SL_OK && o->lists.writer == NULL;
}

static sl_rc write_file(struct lists *l, const struct sl_card_item *item,
                        const struct sl_digests *d, enum sl_mhl_said said, struct sl_err *err)
{
    struct sl_mhl_written file = { .path = sl_card_path(item),
                                   .size = item->stamp.size,
                                   .mtime_s = item->stamp.mtime_s,
                                   .digests = d,
                                   .action = sl_mhl_action_for(said) };

    return sl_mhl_writer_file(l->writer, &file, err);
}

sl_rc sl_lists_file_ends(struct offload *o, const struct sl_content_digest *d, struct sl_err *err)
{
    struct lists *l = &o->lists;
    const struct sl_card_item *item = o->reader.item;
    enum sl_mhl_said said = SL_MHL_SAYS_NOTHING;
    struct sl_digests all = { 0 };

    if (o->reader.at_made != NULL)
        return SL_OK;
    if (l->running != 0)
        sl_digest_set_end(l->hashes, &all);
    memcpy(all.at[SL_HASH_XXH128], d->xxh128, sizeof d->xxh128);
    memcpy(all.at[SL_HASH_SHA256], d->sha256, sizeof d->sha256);
    all.have |= SL_HASH_BIT(SL_HASH_XXH128) | SL_HASH_BIT(SL_HASH_SHA256);
    l->ended = all;
    if (sl_lists_replace(o))
        memcpy(l->chain_was, d->sha256, sizeof l->chain_was);
    if (is_checking(l))
        SL_TRY(sl_mhl_check_file(l->check, sl_card_path(item), item->stamp.size, &all, &said, err));
    else if (l->parser_failure.rc != SL_OK)
        said = SL_MHL_SAYS_UNCOMPARED;
    /* A "failed" hash is never compared, so no copy of this index could be verified. */
    if (said == SL_MHL_SAYS_ALTERED && sl_camera_is_index(sl_card_path(item), item->stamp.size))
        said = SL_MHL_SAYS_REWRITTEN;
    return l->writer != NULL ? write_file(l, item, &all, said, err) : SL_OK;
}

/* ---- the end ---- */

static sl_rc c4_of(struct lists *l, uint8_t ret[SL_HASH_BYTES_MAX], struct sl_err *err)
{
    const struct sl_scratch *text = l->manifest->text;
    uint64_t all = sl_scratch_bytes(text);
    struct sl_digests d;
    uint8_t piece[64u << 10];

    SL_TRY(sl_digest_set_start(l->hashes, SL_HASH_BIT(SL_HASH_C4), err));
    for (uint64_t at = 0; at < all;) {
        size_t now = all - at < sizeof piece ? (size_t)(all - at) : sizeof piece;
        SL_TRY(sl_scratch_read(text, at, piece, now, err));
        sl_digest_set_put(l->hashes, (struct sl_view){ piece, now });
        at += now;
    }
    sl_wipe(piece, sizeof piece);
    sl_digest_set_end(l->hashes, &d);
    memcpy(ret, d.at[SL_HASH_C4], SL_HASH_BYTES_MAX);
    return SL_OK;
}

/* The card's links as they stand, and ours behind them. */
static sl_rc lengthen(struct offload *o, struct sl_mhl_chain *chain, struct sl_err *err)
{
    static const struct sl_view card = { (const uint8_t *)".", 1 };
    struct lists *l = &o->lists;
    struct sl_mhl_history_view h = { 0 };
    struct sl_mhl_link ours = { .number = 1 };

    if (l->extends && sl_mhl_check_history(l->check, card, &h))
        for (size_t i = 0; i < h.chain->count; i++)
            SL_TRY(sl_mhl_chain_add(chain, &h.chain->links[i], err));
    if (chain->count > 0)
        ours.number = chain->links[chain->count - 1].number + 1;
    (void)snprintf(ours.path, sizeof ours.path, "%s", strchr(l->manifest->path, '/') + 1);
    SL_TRY(c4_of(l, ours.c4, err));
    return sl_mhl_chain_add(chain, &ours, err);
}

static sl_rc end_generation(struct offload *o, struct sl_err *err)
{
    SL_AUTO_CLEAR(mhl_chain) chain = { 0 };
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MHL_CHAIN_BYTES_MAX);
    struct lists *l = &o->lists;
    struct sl_mhl_roots roots;
    struct sl_mhl_head head;

    SL_TRY(sl_mhl_writer_end(l->writer, &roots, err));
    SL_TRY(lengthen(o, &chain, err));
    SL_TRY(sl_mhl_chain_write(&chain, &text, err));
    if (!sl_mhl_head_of(&chain, (uint32_t)chain.count, &head))
        return sl_fail_memory(err);
    l->chain->head.generations = head.generations;
    memcpy(l->chain->head.sha256, head.sha256, sizeof head.sha256);
    l->chain->replaces = l->extends;
    memcpy(l->chain->instead_of, l->chain_was, sizeof l->chain_was);
    return sl_scratch_put(l->chain->text, sl_buf_view(&text), err);
}

sl_rc sl_lists_end(struct offload *o, struct sl_err *err)
{
    struct lists *l = &o->lists;

    if (l->writer != NULL)
        SL_TRY(end_generation(o, err));
    if (l->check == NULL)
        return SL_OK;
    if (is_checking(l))
        SL_TRY(sl_mhl_check_end(l->check, err));
    judge_older_indexes(l);
    l->counts = *sl_mhl_check_counts(l->check);
    return SL_OK;
}

void sl_lists_stop(struct offload *o)
{
    struct lists *l = &o->lists;

    sl_mhl_check_free(SL_TAKE(l->check));
    sl_mhl_writer_free(SL_TAKE(l->writer));
    sl_digest_set_free(SL_TAKE(l->hashes));
    l->running = 0;
    l->differing = l->deleted = l->rewritten = l->older_indexes = 0;
    l->has_new_clips = l->writes = l->extends = false;
    l->manifest = l->chain = NULL;
    l->parser_failure = (struct sl_err){ 0 };
    l->counts = (struct sl_mhl_counts){ 0 };
}

/* ---- the verdict ---- */

struct sl_verdict_mhl sl_lists_numbers(const struct offload *o)
{
    const struct sl_mhl_counts *n = &o->lists.counts;
    struct sl_verdict_mhl ret = { .histories = n->histories,
                                  .generations = n->generations,
                                  .lists = n->lists,
                                  .agreed = n->agreed,
                                  .existed = n->existed,
                                  .altered = n->found[SL_MHL_ALTERED],
                                  .missing = n->found[SL_MHL_MISSING],
                                  .fresh = n->found[SL_MHL_NEW],
                                  .uncompared =
                                      n->found[SL_MHL_UNCOMPARED] + n->found[SL_MHL_UNHASHED],
                                  .folders_altered = n->found[SL_MHL_FOLDER_ALTERED],
                                  .moved = n->found[SL_MHL_MOVED] };

    for (int i = 0; i < SL_MHL_FINDINGS; i++)
        ret.faults += sl_mhl_finding_is_of_file((enum sl_mhl_finding)i) ? 0 : n->found[i];
    return ret;
}

void sl_lists_tell(const struct offload *o, struct sl_facts *f)
{
    const struct lists *l = &o->lists;
    uint64_t agreed = l->counts.agreed + l->counts.existed, fresh = l->counts.found[SL_MHL_NEW];
    uint64_t unhashed = l->counts.found[SL_MHL_UNHASHED], moved = l->counts.found[SL_MHL_MOVED];

    if (l->parser_failure.rc != SL_OK)
        sl_facts_tell(f, SL_WHY_MHL_UNCHECKED,
                      _("the card was not compared with its checksum manifest (MHL): %.*s"),
                      (int)strcspn(l->parser_failure.text, "\n"), l->parser_failure.text);
    for (uint64_t i = 0; i < l->differing && i < SL_LISTS_SHOWN; i++)
        sl_facts_tell(f, SL_WHY_LISTS, "%s", l->shown[i]);
    if (l->differing > SL_LISTS_SHOWN)
        sl_facts_tell(
            f, SL_WHY_LISTS,
            _("%" PRIu64 " more items do not match the checksum manifests (MHL) on the card"),
            l->differing - SL_LISTS_SHOWN);
    if (is_checking(l) && l->differing == 0 && (agreed > 0 || unhashed == 0))
        sl_facts_tell(f, SL_REMARK,
                      _("files that match the checksum manifest (MHL) on the card: %" PRIu64),
                      agreed);
    if (l->in_the_way)
        sl_facts_tell(f, SL_REMARK,
                      _("no checksum manifest (MHL) was written for the roll: a file on the card "
                        "is named 'ascmhl', the name that the manifest's folder needs"));
    if (moved > 0)
        sl_facts_tell(f, SL_REMARK,
                      _("files in the card's checksum manifest (MHL) that were found unchanged "
                        "under another path: %" PRIu64),
                      moved);
    if (l->deleted > 0)
        sl_facts_tell(f, SL_REMARK,
                      _("files in the card's checksum manifest (MHL) that you declared as deleted "
                        "on purpose: %" PRIu64),
                      l->deleted);
    if (l->rewritten > 0)
        sl_facts_tell(f, SL_REMARK,
                      _("index files (not clips) that the camera rewrote after the card's checksum "
                        "manifest (MHL) was written: %" PRIu64),
                      l->rewritten);
    if (fresh > 0)
        sl_facts_tell(f, SL_REMARK,
                      _("files that are not in any checksum manifest (MHL) on the card: %" PRIu64),
                      fresh);
    if (unhashed > 0)
        sl_facts_tell(f, SL_REMARK,
                      _("files that were not compared, because the card's checksum manifest (MHL) "
                        "lists them without a checksum: %" PRIu64),
                      unhashed);
}
