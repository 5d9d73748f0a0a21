/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Streams a roll's generated files, such as its report, pack by pack and without a destination
 * (sl_restore_stream_generated()). They are the last few files of the roll.
 */
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

struct generated_stream {
    struct restore *r;
    const char *kind;
    const struct sl_restore_generated_sink *sink;
    struct plan_step current; /* the pack that is currently decrypted in r->pack_jobs[0] */
    bool has_pack, found;
};

/* Generated files follow the card's own files. So the first part that may have any is the last part
 * with a file of the card. *ret is the number of parts if a part is missing after that one. */
static sl_rc find_first_generated_part(struct restore *r, size_t *ret, struct sl_err *err)
{
    const struct sl_roll *roll = r->args->roll;
    bool reached_card_files = false;
    size_t i = roll->part_count;

    *ret = roll->part_count;
    if (roll->lacks_parts && !roll->has_last_part)
        return SL_OK;
    for (uint64_t next = 0; i > 0 && !reached_card_files; next = r->plan->part.number) {
        SL_TRY(sl_restore_plan_load_part(r, --i, err));
        if (next > r->plan->part.number + 1)
            return SL_OK;
        for (size_t n = 0; n < r->plan->count && !reached_card_files; n++)
            reached_card_files = sl_restore_get_generated_file_info(r->plan, &r->plan->lines[n])
                                     ->generated_kind[0] == '\0';
    }
    if (reached_card_files || !roll->lacks_parts)
        *ret = i;
    return SL_OK;
}

static sl_rc fetch_pack_of_extent(struct generated_stream *stream, const struct plan_extent *x,
                                  struct sl_err *err)
{
    struct restore *r = stream->r;
    struct plan_step step;

    SL_TRY(sl_restore_find_extent_pack(r, x, &step, err));
    if (stream->has_pack && stream->current.owner == step.owner &&
        stream->current.pack_index == step.pack_index)
        return SL_OK;
    stream->has_pack = false;
    /* Decrypt the whole pack, because the next files are probably in it too. */
    step.wanted = (struct span){ 0, sl_pack_content_bytes(step.owner->need) };
    sl_rc rc = sl_restore_load_pack(r, &step, &r->pack_jobs[0], NULL, err);
    sl_restore_add_pack_to_keeper_reports(r, &r->pack_jobs[0]);
    stream->has_pack = rc == SL_OK;
    stream->current = step;
    /* The caller gets no report on the keepers, so the error must name a refusal. */
    for (unsigned i = 0; rc == SL_E_BROKEN && i < r->result->keeper_count; i++) {
        const struct sl_keeper_report *k = &r->result->keepers[i];
        if (!k->lost && sl_meaning_is_refusal(&k->first_trouble_meaning))
            return sl_fail_as(err, SL_E_RETRY,
                              SL_TAG("keeper-unreachable", .keeper = k->alias,
                                     .cause = SL_MESSAGE_AS_ERROR(k->first_trouble)),
                              _("keeper '%s' is unreachable: %s"), k->alias, k->first_trouble);
    }
    return rc;
}

static sl_rc stream_file(struct generated_stream *stream, const struct plan_line *l,
                         struct sl_err *err)
{
    struct restore *r = stream->r;
    struct sl_view path = sl_restore_line_path(r->plan, l);

    if (l->from == 0)
        sl_sha256_restart(r->hash);
    for (size_t i = 0; i < l->extent_count; i++) {
        const struct plan_extent *e = &r->plan->extents[l->first_extent + i];
        SL_TRY(sl_reporter_check_cancelled(r->args->reporter, err));
        SL_TRY(fetch_pack_of_extent(stream, e, err));
        struct sl_view bytes = { r->pack_jobs[0].content + e->offset, e->bytes };
        sl_sha256_update(r->hash, bytes);
        SL_TRY(stream->sink->put(stream->sink->ctx, path, bytes, err));
    }
    SL_TRY(sl_restore_check_file_hash(r, l, err));
    return l->until == l->size ? stream->sink->end(stream->sink->ctx, path, err) : SL_OK;
}

static bool is_file_of_wanted_kind(const struct generated_stream *stream, const struct plan_line *l)
{
    return l->type == SL_MANIFEST_FILE &&
           strcmp(sl_restore_get_generated_file_info(stream->r->plan, l)->generated_kind,
                  stream->kind) == 0;
}

/* Loads the entries of the other parts that hold the files' packs. This uses the journal, so it is
 * done before streaming begins. */
static sl_rc locate_needed_packs(struct generated_stream *stream, struct sl_err *err)
{
    const struct plan *p = stream->r->plan;
    struct plan_step step;

    for (size_t i = 0; i < p->count; i++)
        for (size_t n = 0;
             is_file_of_wanted_kind(stream, &p->lines[i]) && n < p->lines[i].extent_count; n++)
            SL_TRY(sl_restore_find_extent_pack(stream->r, &p->extents[p->lines[i].first_extent + n],
                                               &step, err));
    return SL_OK;
}

static sl_rc stream_wanted_files(struct generated_stream *stream, struct sl_err *err)
{
    stream->has_pack = false;
    for (size_t i = 0; i < stream->r->plan->count; i++) {
        const struct plan_line *l = &stream->r->plan->lines[i];
        if (!is_file_of_wanted_kind(stream, l))
            continue;
        stream->found = true;
        SL_TRY(stream_file(stream, l, err));
    }
    return SL_OK;
}

static sl_rc stream_generated_files_of_part(struct generated_stream *stream, size_t part,
                                            struct sl_err *err)
{
    SL_TRY(sl_restore_plan_load_part(stream->r, part, err));
    SL_TRY(locate_needed_packs(stream, err));
    return stream_wanted_files(stream, err);
}

sl_rc sl_restore_stream_generated(const struct sl_restore_args *args, const char *kind,
                                  const struct sl_restore_generated_sink *sink, struct sl_err *err)
{
    struct sl_restored ret = { 0 };
    AUTO_RESTORE *r = NULL;
    size_t i = 0;

    SL_TRY(sl_restore_new_state(args, true, &ret, &r, err));
    struct generated_stream stream = { .r = r, .kind = kind, .sink = sink };
    SL_TRY(find_first_generated_part(r, &i, err));
    for (; i < args->roll->part_count; i++)
        SL_TRY(stream_generated_files_of_part(&stream, i, err));
    if (stream.found)
        return SL_OK;
    return sl_fail(err, SL_E_MISSING,
                   _("roll '%s' has no report: the roll is incomplete, or was offloaded by an "
                     "earlier version"),
                   args->roll->name);
}
