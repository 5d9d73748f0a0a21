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
const char *const sl_checklist_role_names[] = { "trustee", "editor", "crew", NULL };
const char *const sl_checklist_language_names[] = { "en", "fa", "ar", "fr", NULL };

void sl_checklist_free(struct sl_checklist *list)
{
    for (size_t i = 0; list != NULL && i < SL_KEEPERS_MAX; i++)
        sl_secret_free(list->keepers[i].credentials);
    free(list);
}

/* ---- Encoding the checklist as bytes ---- */

static void write_text(struct sl_writer *writer, const char *text)
{
    sl_writer_with_length(writer, sl_view_of(text));
}

static sl_rc write_person(struct sl_writer *writer, const struct sl_checklist_person *person,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) contact = sl_buf_upto(SL_CONTACT_BYTES_MAX);
    const struct sl_checklist_progress *progress = &person->progress;
    const uint8_t flags[] = { person->asked,      progress->sent,      progress->confirmed,
                              progress->accepted, progress->forwarded, progress->answered,
                              progress->equipped, progress->revoked };

    if (person->has_contact)
        SL_TRY(sl_contact_file_write(&person->contact, &contact, err));
    write_text(writer, person->name);
    sl_writer_u8(writer, (uint8_t)person->role);
    sl_writer_u8(writer, (uint8_t)person->language);
    sl_writer_bytes(writer, flags, sizeof flags);
    sl_writer_bytes(writer, person->file_id.bytes, sizeof person->file_id.bytes);
    sl_writer_bytes(writer, person->rejected_key, sizeof person->rejected_key);
    sl_writer_with_length(writer, sl_buf_view(&contact));
    write_text(writer, progress->invitation_code);
    sl_writer_with_length(writer, (struct sl_view){ progress->request, progress->request_bytes });
    return SL_OK;
}

static void write_keeper(struct sl_writer *writer, const struct sl_checklist_keeper *k)
{
    write_text(writer, k->info.alias);
    write_text(writer, k->info.url);
    write_text(writer, k->info.labels);
    sl_writer_u8(writer, (uint8_t)k->language);
    sl_writer_u8(writer, k->asked);
    sl_writer_u8(writer, k->exposed);
    sl_writer_with_length(writer, k->credentials != NULL ? sl_secret_expose(k->credentials)
                                                         : sl_view_of(""));
}

static void write_trust(struct sl_writer *writer, const struct sl_checklist_trust *trust)
{
    write_text(writer, trust->film);
    write_text(writer, trust->receipt);
    sl_writer_bytes(writer, trust->daily_key, sizeof trust->daily_key);
    sl_writer_bytes(writer, trust->deposited_for, sizeof trust->deposited_for);
    sl_writer_u8(writer, trust->saved);
}

sl_rc sl_checklist_encode(const struct sl_checklist *list, struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);
    const uint8_t flags[] = { list->creating,    list->created,    list->hold_lifted,
                              list->compromised, list->discarding, list->unreachable,
                              list->proxied };

    sl_writer_magic(&writer, MAGIC);
    write_text(&writer, list->production);
    write_text(&writer, list->previous);
    sl_writer_u8(&writer, (uint8_t)list->situation);
    sl_writer_u8(&writer, list->need);
    sl_writer_u8(&writer, list->quorum);
    sl_writer_u32(&writer, list->restarts);
    sl_writer_bytes(&writer, flags, sizeof flags);
    sl_writer_u8(&writer, (uint8_t)list->locker_count);
    for (size_t i = 0; i < list->locker_count; i++)
        write_text(&writer, list->lockers[i]);
    sl_writer_u8(&writer, (uint8_t)list->person_count);
    for (size_t i = 0; i < list->person_count; i++)
        SL_TRY(write_person(&writer, &list->people[i], err));
    sl_writer_u8(&writer, (uint8_t)list->keeper_count);
    for (size_t i = 0; i < list->keeper_count; i++)
        write_keeper(&writer, &list->keepers[i]);
    sl_writer_u8(&writer, (uint8_t)list->answer_count);
    for (size_t i = 0; i < list->answer_count; i++) {
        write_text(&writer, list->answers[i].trustee);
        sl_writer_bytes(&writer, list->answers[i].bytes, sizeof list->answers[i].bytes);
    }
    if (sl_checklist_is_trust(list))
        write_trust(&writer, &list->trust);
    return sl_writer_finish(&writer);
}

/* ---- Decoding: a value out of range marks the cursor as failed, and reads as zero ---- */

static uint8_t read_bounded_u8(struct sl_cur *c, unsigned max)
{
    const uint8_t value = sl_cur_u8(c);

    c->failed |= value > max;
    return value > max ? 0 : value;
}

static void read_flags(struct sl_cur *c, bool *const *flags)
{
    for (; *flags != NULL; flags++)
        **flags = read_bounded_u8(c, 1) != 0;
}

static struct sl_view read_length_prefixed(struct sl_cur *c, size_t max)
{
    const size_t len = sl_cur_u16(c);

    c->failed |= len > max;
    const struct sl_view bytes = sl_cur_take(c, len);
    return c->failed || bytes.len == 0 ? sl_view_of("") : bytes;
}

static void read_text(struct sl_cur *c, char *ret, size_t size)
{
    const struct sl_view text = read_length_prefixed(c, size - 1);

    memcpy(ret, text.at, text.len);
    ret[text.len] = '\0';
    c->failed |= strlen(ret) != text.len;
}

static void read_name(struct sl_cur *c, char ret[SL_ALIAS_MAX + 1])
{
    read_text(c, ret, SL_ALIAS_MAX + 1);
    c->failed |= sl_alias_check(sl_view_of(ret), "", NULL) != SL_OK;
}

static void read_person(struct sl_cur *c, struct sl_checklist_person *person)
{
    struct sl_checklist_progress *progress = &person->progress;

    read_name(c, person->name);
    person->role = read_bounded_u8(c, SL_CHECKLIST_ROLES - 1);
    person->language = read_bounded_u8(c, SL_CHECKLIST_LANGUAGES - 1);
    read_flags(c, (bool *const[]){ &person->asked, &progress->sent, &progress->confirmed,
                                   &progress->accepted, &progress->forwarded, &progress->answered,
                                   &progress->equipped, &progress->revoked, NULL });
    sl_cur_copy(c, person->file_id.bytes, sizeof person->file_id.bytes);
    sl_cur_copy(c, person->rejected_key, sizeof person->rejected_key);
    const struct sl_view contact = read_length_prefixed(c, SL_CONTACT_BYTES_MAX);
    person->has_contact = contact.len > 0;
    c->failed |=
        person->has_contact && sl_contact_file_parse(contact, &person->contact, NULL) != SL_OK;
    read_text(c, progress->invitation_code, sizeof progress->invitation_code);
    const struct sl_view request = read_length_prefixed(c, sizeof progress->request);
    memcpy(progress->request, request.at, request.len);
    progress->request_bytes = request.len;
}

static sl_rc read_keeper(struct sl_cur *c, struct sl_checklist_keeper *k, struct sl_err *err)
{
    read_name(c, k->info.alias);
    read_text(c, k->info.url, sizeof k->info.url);
    read_text(c, k->info.labels, sizeof k->info.labels);
    k->language = read_bounded_u8(c, SL_CHECKLIST_LANGUAGES - 1);
    read_flags(c, (bool *const[]){ &k->asked, &k->exposed, NULL });
    const struct sl_view credentials = read_length_prefixed(c, SL_CREDENTIALS_BYTES_MAX);
    return credentials.len > 0 ? sl_secret_copy(credentials, &k->credentials, err) : SL_OK;
}

static void read_trust(struct sl_cur *c, struct sl_checklist_trust *trust)
{
    read_name(c, trust->film);
    read_text(c, trust->receipt, sizeof trust->receipt);
    sl_cur_copy(c, trust->daily_key, sizeof trust->daily_key);
    sl_cur_copy(c, trust->deposited_for, sizeof trust->deposited_for);
    read_flags(c, (bool *const[]){ &trust->saved, NULL });
}

sl_rc sl_checklist_decode(struct sl_view in, struct sl_checklist **ret, struct sl_err *err)
{
    SL_AUTO_FREE(checklist) *list = calloc(1, sizeof *list);
    struct sl_cur c = sl_cur_over(in);

    SL_TRY(sl_check_alloc(list, err));
    SL_TRY(sl_field_read_magic(&c, MAGIC, _("checklist"), err));
    read_name(&c, list->production);
    read_text(&c, list->previous, sizeof list->previous);
    list->situation = read_bounded_u8(&c, SL_SITUATIONS - 1);
    list->need = read_bounded_u8(&c, SL_NEED_MAX);
    list->quorum = read_bounded_u8(&c, SL_TRUSTEES_MAX);
    list->restarts = sl_cur_u32(&c);
    read_flags(&c, (bool *const[]){ &list->creating, &list->created, &list->hold_lifted,
                                    &list->compromised, &list->discarding, &list->unreachable,
                                    &list->proxied, NULL });
    list->locker_count = read_bounded_u8(&c, SL_CHECKLIST_LOCKERS_MAX);
    for (size_t i = 0; i < list->locker_count; i++)
        read_name(&c, list->lockers[i]);
    list->person_count = read_bounded_u8(&c, SL_CHECKLIST_PEOPLE_MAX);
    for (size_t i = 0; i < list->person_count; i++)
        read_person(&c, &list->people[i]);
    list->keeper_count = read_bounded_u8(&c, SL_KEEPERS_MAX);
    for (size_t i = 0; i < list->keeper_count; i++)
        SL_TRY(read_keeper(&c, &list->keepers[i], err));
    list->answer_count = read_bounded_u8(&c, SL_CHECKLIST_ANSWERS_MAX);
    for (size_t i = 0; i < list->answer_count; i++) {
        read_name(&c, list->answers[i].trustee);
        sl_cur_copy(&c, list->answers[i].bytes, sizeof list->answers[i].bytes);
    }
    if (c.left > 0)
        read_trust(&c, &list->trust);
    SL_TRY(sl_cur_end(&c, _("checklist"), err));
    *ret = SL_TAKE(list);
    return SL_OK;
}
