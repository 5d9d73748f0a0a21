/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the checklist. No I/O.
 */
#include "checklist/list.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"

#define MAGIC "SLSETUP\n"

const char *const sl_situation_names[] = { "alone", "abroad", "trustees", NULL };
const char *const sl_list_role_names[] = { "trustee", "editor", "crew", NULL };
const char *const sl_list_language_names[] = { "en", "fa", "ar", "fr", NULL };

void sl_list_free(struct sl_list *l)
{
    for (size_t i = 0; l != NULL && i < SL_KEEPERS_MAX; i++)
        sl_secret_free(l->keepers[i].credentials);
    free(l);
}

/* ---- writing ---- */

static void write_text(struct sl_pen *p, const char *text)
{
    sl_pen_carried(p, sl_view_of(text));
}

static sl_rc write_person(struct sl_pen *p, const struct sl_list_person *one, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) contact = sl_buf_upto(SL_CARD_BYTES_MAX);
    const struct sl_list_progress *g = &one->progress;
    const uint8_t flags[] = { one->asked,   g->sent,     g->confirmed, g->accepted,
                              g->forwarded, g->answered, g->equipped,  g->revoked };

    if (one->has_contact)
        SL_TRY(sl_person_card_write(&one->contact, &contact, err));
    write_text(p, one->name);
    sl_pen_u8(p, (uint8_t)one->role);
    sl_pen_u8(p, (uint8_t)one->language);
    sl_pen_bytes(p, flags, sizeof flags);
    sl_pen_bytes(p, one->file.bytes, sizeof one->file.bytes);
    sl_pen_bytes(p, one->rejected, sizeof one->rejected);
    sl_pen_carried(p, sl_buf_view(&contact));
    write_text(p, g->invitation_code);
    sl_pen_carried(p, (struct sl_view){ g->request, g->request_bytes });
    return SL_OK;
}

static void write_keeper(struct sl_pen *p, const struct sl_list_keeper *k)
{
    write_text(p, k->info.alias);
    write_text(p, k->info.url);
    write_text(p, k->info.labels);
    sl_pen_u8(p, (uint8_t)k->language);
    sl_pen_u8(p, k->asked);
    sl_pen_u8(p, k->exposed);
    sl_pen_carried(p, k->credentials != NULL ? sl_secret_expose(k->credentials) : sl_view_of(""));
}

sl_rc sl_list_write(const struct sl_list *l, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);
    const uint8_t flags[] = { l->creating,   l->created,     l->released, l->compromised,
                              l->discarding, l->unreachable, l->proxied };

    sl_pen_stamp(&p, MAGIC);
    write_text(&p, l->production);
    write_text(&p, l->previous);
    sl_pen_u8(&p, (uint8_t)l->situation);
    sl_pen_u8(&p, l->need);
    sl_pen_u8(&p, l->quorum);
    sl_pen_u32(&p, l->restarts);
    sl_pen_bytes(&p, flags, sizeof flags);
    sl_pen_u8(&p, (uint8_t)l->locker_count);
    for (size_t i = 0; i < l->locker_count; i++)
        write_text(&p, l->lockers[i]);
    sl_pen_u8(&p, (uint8_t)l->person_count);
    for (size_t i = 0; i < l->person_count; i++)
        SL_TRY(write_person(&p, &l->people[i], err));
    sl_pen_u8(&p, (uint8_t)l->keeper_count);
    for (size_t i = 0; i < l->keeper_count; i++)
        write_keeper(&p, &l->keepers[i]);
    sl_pen_u8(&p, (uint8_t)l->answer_count);
    for (size_t i = 0; i < l->answer_count; i++) {
        write_text(&p, l->answers[i].trustee);
        sl_pen_bytes(&p, l->answers[i].bytes, sizeof l->answers[i].bytes);
    }
    return sl_pen_done(&p);
}

/* ---- reading: a value out of range spoils the cursor, and reads as zero ---- */

static uint8_t read_upto(struct sl_cur *c, unsigned most)
{
    const uint8_t value = sl_cur_u8(c);

    c->spoilt |= value > most;
    return value > most ? 0 : value;
}

static void read_flags(struct sl_cur *c, bool *const *flags)
{
    for (; *flags != NULL; flags++)
        **flags = read_upto(c, 1) != 0;
}

static struct sl_view read_bytes(struct sl_cur *c, size_t most)
{
    const size_t len = sl_cur_u16(c);

    c->spoilt |= len > most;
    const struct sl_view bytes = sl_cur_take(c, len);
    return c->spoilt || bytes.len == 0 ? sl_view_of("") : bytes;
}

static void read_text(struct sl_cur *c, char *ret, size_t size)
{
    const struct sl_view text = read_bytes(c, size - 1);

    memcpy(ret, text.at, text.len);
    ret[text.len] = '\0';
    c->spoilt |= strlen(ret) != text.len;
}

static void read_name(struct sl_cur *c, char ret[SL_ALIAS_MAX + 1])
{
    read_text(c, ret, SL_ALIAS_MAX + 1);
    c->spoilt |= sl_alias_check(sl_view_of(ret), "", NULL) != SL_OK;
}

static void read_person(struct sl_cur *c, struct sl_list_person *one)
{
    struct sl_list_progress *g = &one->progress;

    read_name(c, one->name);
    one->role = read_upto(c, SL_LIST_ROLES - 1);
    one->language = read_upto(c, SL_LIST_LANGUAGES - 1);
    read_flags(c, (bool *const[]){ &one->asked, &g->sent, &g->confirmed, &g->accepted,
                                   &g->forwarded, &g->answered, &g->equipped, &g->revoked, NULL });
    sl_cur_copy(c, one->file.bytes, sizeof one->file.bytes);
    sl_cur_copy(c, one->rejected, sizeof one->rejected);
    const struct sl_view contact = read_bytes(c, SL_CARD_BYTES_MAX);
    one->has_contact = contact.len > 0;
    c->spoilt |= one->has_contact && sl_card_read(contact, &one->contact, NULL) != SL_OK;
    read_text(c, g->invitation_code, sizeof g->invitation_code);
    const struct sl_view request = read_bytes(c, sizeof g->request);
    memcpy(g->request, request.at, request.len);
    g->request_bytes = request.len;
}

static sl_rc read_keeper(struct sl_cur *c, struct sl_list_keeper *k, struct sl_err *err)
{
    read_name(c, k->info.alias);
    read_text(c, k->info.url, sizeof k->info.url);
    read_text(c, k->info.labels, sizeof k->info.labels);
    k->language = read_upto(c, SL_LIST_LANGUAGES - 1);
    read_flags(c, (bool *const[]){ &k->asked, &k->exposed, NULL });
    const struct sl_view credentials = read_bytes(c, SL_ACCESS_MAX);
    return credentials.len > 0 ? sl_secret_copy(credentials, &k->credentials, err) : SL_OK;
}

sl_rc sl_list_read(struct sl_view in, struct sl_list **ret, struct sl_err *err)
{
    SL_AUTO_FREE(list) *l = calloc(1, sizeof *l);
    struct sl_cur c = sl_cur_over(in);

    SL_TRY(sl_have(l, err));
    SL_TRY(sl_stamp_read(&c, MAGIC, _("checklist"), err));
    read_name(&c, l->production);
    read_text(&c, l->previous, sizeof l->previous);
    l->situation = read_upto(&c, SL_SITUATIONS - 1);
    l->need = read_upto(&c, SL_NEED_MAX);
    l->quorum = read_upto(&c, SL_TRUSTEES_MAX);
    l->restarts = sl_cur_u32(&c);
    read_flags(&c, (bool *const[]){ &l->creating, &l->created, &l->released, &l->compromised,
                                    &l->discarding, &l->unreachable, &l->proxied, NULL });
    l->locker_count = read_upto(&c, SL_SETUP_LOCKERS_MAX);
    for (size_t i = 0; i < l->locker_count; i++)
        read_name(&c, l->lockers[i]);
    l->person_count = read_upto(&c, SL_SETUP_PEOPLE_MAX);
    for (size_t i = 0; i < l->person_count; i++)
        read_person(&c, &l->people[i]);
    l->keeper_count = read_upto(&c, SL_KEEPERS_MAX);
    for (size_t i = 0; i < l->keeper_count; i++)
        SL_TRY(read_keeper(&c, &l->keepers[i], err));
    l->answer_count = read_upto(&c, SL_LIST_ANSWERS_MAX);
    for (size_t i = 0; i < l->answer_count; i++) {
        read_name(&c, l->answers[i].trustee);
        sl_cur_copy(&c, l->answers[i].bytes, sizeof l->answers[i].bytes);
    }
    SL_TRY(sl_cur_end(&c, _("checklist"), err));
    *ret = SL_TAKE(l);
    return SL_OK;
}
