/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The start and the end of a guided offload (unplug.h): makes sure that the keepers are connected,
 * asks the user about the card, and turns what the steps showed into facts for the verdict.
 */
#include "offload/unplug.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "offload/internal.h"

bool sl_unplug_applies(const struct offload *o)
{
    return o->unplug != NULL || o->os->proves_nothing;
}

/* `places`: bit i is keeper i of the vault. */
static struct sl_unplug_answer ask(const struct sl_offload_in *in, struct sl_unplug_request request,
                                   uint32_t places)
{
    struct sl_unplug_answer answer = { .reply = SL_UNPLUG_STOP };
    const char *aliases[SL_KEEPERS_MAX];
    struct sl_err ignored = { 0 };

    for (size_t i = 0; i < in->vault->keeper_count; i++)
        if ((places >> i & 1) != 0)
            aliases[request.keeper_count++] = in->vault->keepers[i].alias;
    request.keepers = aliases;
    request.need = in->vault->need;
    if (sl_reporter_go_on(in->voice, NULL) != SL_OK ||
        in->unplug(in->unplug_who, &request, &answer, &ignored) != SL_OK)
        answer.reply = SL_UNPLUG_STOP;
    answer.card[sizeof answer.card - 1] = '\0';
    return answer;
}

struct sl_unplug_answer sl_unplug_show(const struct offload *o, enum sl_unplug_step step,
                                       uint32_t seats, bool again)
{
    const struct sl_unplug_request request = { .step = step,
                                               .again = again,
                                               .card = !o->unplug->folder,
                                               .files = o->identity.totals.files,
                                               .clips = o->maker.clips,
                                               .bytes = o->identity.totals.bytes,
                                               .bytes_each = sl_looks_bytes_each(o) };
    uint32_t places = 0;

    for (size_t i = 0; i < o->seat_count; i++)
        places |= (seats >> i & 1) << o->seats[i].lane.place;
    return ask(o->in, request, places);
}

static sl_rc not_started(struct sl_err *err)
{
    return sl_fail_kind(
        err, sl_fail(err, SL_E_CANCELLED, _("stopped before copying: do not format the card")),
        "not-started");
}

/* ---- before copying ---- */

/* A server cannot be unplugged, so it is always among them. */
static uint32_t missing_keepers(const struct sl_offload_in *in)
{
    uint32_t missing = 0;

    for (size_t i = 0; i < in->vault->keeper_count; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        if ((in->without >> i & 1) == 0 &&
            (sl_keeper_is_dialled(in->vault->keepers[i].url) ||
             sl_vault_reach(in->os, in->vault, i, false, &k, NULL) != SL_OK))
            missing |= 1u << i;
    }
    return missing;
}

sl_rc sl_unplug_connect(struct sl_offload_in *in, struct sl_err *err)
{
    struct sl_unplug_request request = { .step = SL_UNPLUG_CONNECT, .card = true };
    unsigned left = 0;

    for (uint32_t missing = 0; (missing = missing_keepers(in)) != 0; request.again = true) {
        const enum sl_unplug_reply reply = ask(in, request, missing).reply;
        if (reply == SL_UNPLUG_NO)
            in->without |= missing;
        else if (reply != SL_UNPLUG_YES)
            return not_started(err);
    }
    for (size_t i = 0; i < in->vault->keeper_count; i++)
        left += (in->without >> i & 1) == 0 ? 1 : 0;
    if (left > in->vault->need)
        return SL_OK;
    (void)sl_fail(err, SL_E_RETRY,
                  _("too few keepers are connected: %u of the %u that an offload needs\n"
                    "  do not format the card; connect more disks, and run the same offload again"),
                  left, in->vault->need + 1u);
    return sl_fail_kind(err, SL_E_RETRY, "too-few");
}

sl_rc sl_unplug_new(struct offload *o, struct sl_err *err)
{
    struct unplug *u = calloc(1, sizeof *u);

    SL_TRY(sl_have(u, err));
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        u->seats[i].read = SL_HELD_UNHEARD;
    (void)snprintf(u->card_path, sizeof u->card_path, "%s", o->in->card);
    o->unplug = u;
    return SL_OK;
}

void sl_unplug_free(struct unplug *u)
{
    if (u == NULL)
        return;
    sl_wipe(u, sizeof *u); /* it has names from the card */
    free(u);
}

/* A browser shows nothing above the chosen folder, so only its name reveals that it is DCIM, and
 * that the clips in PRIVATE were never listed. */
static bool is_folder_on_card(const struct offload *o)
{
    const char *slash = strrchr(o->in->card, '/');
    struct sl_os_space space = { 0 };

    return (o->os->space(o->os->self, sl_card_fd(o->card), &space) != 0 || space.in_browser) &&
           sl_card_has_inner_name(o->card, slash != NULL ? slash + 1 : o->in->card);
}

sl_rc sl_unplug_begin(struct offload *o, struct sl_err *err)
{
    struct unplug *u = o->unplug;
    enum sl_unplug_reply reply = sl_unplug_show(o, SL_UNPLUG_SOURCE, 0, false).reply;

    while (reply == SL_UNPLUG_YES && is_folder_on_card(o))
        reply = sl_unplug_show(o, SL_UNPLUG_SOURCE, 0, true).reply;
    u->folder = reply == SL_UNPLUG_FOLDER;
    if (reply != SL_UNPLUG_YES && !u->folder)
        sl_facts_tell(&u->card_facts, SL_WHY_BESIDE,
                      _("you did not confirm that this folder is the whole card, so formatting may "
                        "erase more: offload the card's top folder"));
    if (reply != SL_UNPLUG_STOP && !u->folder) {
        reply = sl_unplug_show(o, SL_UNPLUG_ONE_DRIVE, 0, false).reply;
        if (reply != SL_UNPLUG_YES)
            sl_facts_tell(&u->card_facts, SL_WHY_VOLUMES,
                          _("you did not confirm that the card is one drive, so formatting may "
                            "erase another partition: offload all partitions in one run, on "
                            "Linux"));
    }
    if (reply != SL_UNPLUG_STOP)
        reply = sl_unplug_show(o, SL_UNPLUG_BEGIN, UINT32_MAX, false).reply;
    o->stopped = reply != SL_UNPLUG_YES;
    return o->stopped ? not_started(err) : SL_OK;
}

void sl_unplug_warn_of_home(const struct offload *o)
{
    SL_AUTO_FD home = { o->os, -1 };
    char disk[SL_OS_DISK_TEXT] = "", text[600];

    if (o->unplug == NULL || !o->os->proves_nothing ||
        sl_home_folder(o->in->home, o->in->vault, "state", &home.fd, NULL) != SL_OK ||
        o->os->disk(o->os->self, home.fd, disk) != 0 || disk[0] == '\0')
        return;
    for (size_t i = 0; i < o->seat_count; i++) {
        if (strcmp(o->seats[i].lane.where.disk, disk) != 0)
            continue;
        (void)snprintf(
            text, sizeof text,
            _("do not unplug the disk of keeper '%s': the key folder is on it. For this keeper to "
              "count, move Safelight and its key folder to a separate USB stick"),
            o->seats[i].info->alias);
        o->in->voice->say(o->in->voice->who, SL_SAY_WARNING, text);
    }
}

/* ---- while copying ---- */

sl_rc sl_unplug_want_keepers(struct offload *o, struct sl_err *err)
{
    sl_rc rc = SL_OK;

    if (o->unplug == NULL)
        return SL_OK;
    sl_gate_lock(o->gate);
    for (size_t i = 0; i < o->seat_count && rc == SL_OK; i++) {
        const struct sl_lane *l =
            o->sending != NULL ? sl_sending_lane(o->sending, i) : &o->seats[i].lane;
        if (l->state == SL_LANE_AWAY)
            rc = sl_fail(err, SL_E_RETRY,
                         _("keeper '%s' is unplugged or full: %s\n"
                           "  do not format the card; plug the disk in or free some space on it, "
                           "and run the same offload again to continue"),
                         o->seats[i].info->alias, l->trouble);
    }
    sl_gate_unlock(o->gate);
    return rc == SL_OK ? SL_OK : sl_fail_kind(err, rc, "keepers-away");
}

/* ---- the facts ---- */

void sl_unplug_tell_card(const struct unplug *u, struct sl_facts *f)
{
    const struct sl_facts *before = &u->card_facts;

    f->known |= before->known;
    for (unsigned i = 0; i < before->told_count; i++)
        sl_facts_tell(f, before->told[i].why, "%s", before->told[i].text);
    if (u->card == CARD_NOT_PULLED && before->known != 0)
        sl_facts_tell(f, SL_WHY_CARD_NOT_PULLED,
                      _("nothing was read back, because that would not make this card safe"));
    else if (u->card == CARD_NOT_PULLED)
        sl_facts_know(f, SL_WHY_CARD_NOT_PULLED);
    else if (u->card == CARD_PULLED)
        sl_facts_know(f, SL_WHY_CARD_NOT_READ);
    else if (u->card == CARD_DIFFERS)
        sl_facts_tell(f, SL_WHY_CARD_DIFFERS, "%s", u->card_error.text);
    if (u->not_ejected)
        sl_facts_tell(f, SL_REMARK,
                      _("the disks were written to after they were read back: eject each one "
                        "before you unplug it, or it may be damaged"));
}

void sl_unplug_tell_keeper(const struct unplug *u, size_t seat, struct sl_standing *ret)
{
    const struct unplug_seat *s = &u->seats[seat];

    ret->seat.where = &s->where;
    ret->tie = s->tie;
    ret->pull = s->pull;
    ret->went_with = s->went_with;
    if (s->pull != SL_PULL_BACK)
        return;
    ret->sent = s->read;
    ret->waits = 0; /* PAGE-10: only entries that were written after the read-back can wait */
}
