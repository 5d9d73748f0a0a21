/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Copies objects from the parcels to the destination, each only after it has verified. A bad copy
 * leaves no trace there, so it cannot keep a good one out.
 */
#include "base/message.h"
#include "parcel/reader.h"
#include "receive/internal.h"

static bool is_unverified_object_of_kind(const struct sl_catalogue_object *o,
                                         enum sl_object_kind kind)
{
    return o->name.kind == kind && o->state != SL_CATALOGUE_VERIFIED;
}

/* Entries are tried from every parcel, because only they show which parcels are ours. */
static uint64_t count_wanted_bytes(const struct sl_catalogue *c,
                                   const struct sl_catalogue_parcel *p, enum sl_object_kind kind)
{
    uint64_t count = 0;

    if (p->path == NULL || (kind == SL_OBJECT_SHARD && !p->ours))
        return 0;
    for (size_t i = 0; i < p->object_count; i++)
        count += is_unverified_object_of_kind(&c->objects[p->objects[i]], kind);
    return count * sl_object_bytes(kind);
}

/* The label's hash never admits or excludes an object. It only explains why one did not verify. */
static void flag_why_object_did_not_verify(struct sl_catalogue_parcel *p,
                                           struct sl_catalogue_object *o, bool matches_label)
{
    if (!matches_label)
        p->damaged = true;
    else if (o->identified)
        p->badly_packed = true;
    else if (o->name.kind == SL_OBJECT_ENTRY)
        o->unusable = p->badly_packed = true;
    else
        o->in_source = p->waiting = true;
}

static sl_rc unpack_object(struct sl_receive_run *run, struct sl_catalogue_parcel *p,
                           const struct sl_parcel_reader *reader, size_t index,
                           struct sl_catalogue_object *o, struct sl_err *err)
{
    struct sl_err cause = { 0 };

    if (sl_parcel_reader_read_object(reader, index, run->buffer, &cause) != SL_OK) {
        if (cause.rc != SL_E_BROKEN && !p->damaged)
            sl_warn(run->sl, SL_CAUSE(&cause), "%s", cause.text);
        p->damaged = true;
    } else if (!sl_receive_verify_object(run, o)) {
        flag_why_object_did_not_verify(
            p, o, sl_parcel_reader_object_hash_matches(reader, index, run->buffer));
    } else if (run->job->dry_run) {
        o->in_source = true;
    } else {
        return sl_note(err, sl_receive_store_object(run, *o, err), "%s",
                       _("keep the parcels: the same command continues from here"));
    }
    return SL_OK;
}

static sl_rc unpack_parcel(struct sl_receive_run *run, struct sl_catalogue_parcel *p,
                           enum sl_object_kind kind, struct sl_err *err)
{
    SL_AUTO_CLEAR(parcel_reader) reader = { 0 };
    struct sl_err cause = { 0 };

    if (sl_parcel_reader_open_at(run->os, SL_OS_CWD, p->path, p->position, &reader, &cause) !=
        SL_OK) {
        sl_warn(run->sl, SL_CAUSE(&cause), "%s", cause.text);
        p->damaged = true;
    }
    for (size_t i = 0; i < reader.label.object_count; i++) {
        /* A sync client may have replaced the file since its label was first read. */
        const struct sl_parcel_object *listed = &reader.label.objects[i];
        struct sl_catalogue_object *o =
            sl_catalogue_find_object(&run->catalogue, &listed->keeper, &listed->object);
        if (o == NULL || !is_unverified_object_of_kind(o, kind))
            continue;
        SL_TRY(sl_check_cancelled(run->sl, err));
        SL_TRY(unpack_object(run, p, &reader, i, o, err));
        run->progress.done_bytes += sl_object_bytes(kind);
        sl_log_progress(run->sl, &run->progress);
    }
    return SL_OK;
}

sl_rc sl_receive_unpack_objects(struct sl_receive_run *run, enum sl_object_kind kind,
                                struct sl_err *err)
{
    const struct sl_catalogue *c = &run->catalogue;

    for (size_t i = 0; i < c->parcel_count; i++)
        run->progress.all_bytes += count_wanted_bytes(c, &c->parcels[i], kind);
    for (size_t i = 0; i < c->parcel_count; i++)
        if (count_wanted_bytes(c, &c->parcels[i], kind) > 0)
            SL_TRY(unpack_parcel(run, &c->parcels[i], kind, err));
    /* Repeated objects were counted, but not read. */
    run->progress.all_bytes = run->progress.done_bytes;
    return SL_OK;
}
