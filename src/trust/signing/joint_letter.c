/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes and parses the three formats of a joint letter: its last line, which promises a minimum
 * number of names; one signer's name; and the list of names. Each parser extracts the values,
 * writes them again and compares, so each format has exactly one spelling.
 */
#include "signing/joint_letter.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/confusables.h"
#include "base/fields.h"
#include "base/hex.h"
#include "base/message.h"

#define PROMISE_PREFIX     "# printed with "
#define PROMISE_KEY_PREFIX "names or more: "
#define LIST_PREFIX        "# names: "
#define LIST_PROMISED      " promised: "
#define LIST_LETTER        " letter: "
#define LINE_SIZE          160u
#define SUFFIX_SIZE        24u
#define HASH_TEXT          ((size_t)2 * SL_SHA256_BYTES)
#define LIST_NAMES_MAX     1000000u

_Static_assert(SL_JOINT_NAME_MAX + SL_JOINT_CONTACT_MAX + HASH_TEXT + 3 <= SL_JOINT_PLAIN_BYTES,
               "a name");

static bool is_valid_name_threshold(uint64_t names)
{
    return names >= SL_JOINT_PROMISE_MIN && names <= SL_JOINT_PROMISE_MAX;
}

/* ---- The letter's last line, which promises a minimum number of names ---- */

static void format_promise_line(const struct sl_joint_promise *p, char ret[LINE_SIZE])
{
    char recipient[SL_AGE_RECIPIENT_TEXT];

    sl_age_recipient_to_text(&p->recipient, recipient);
    /* The line states the minimum number of names and the key that they are encrypted to
     * (LETTER-1). */
    (void)snprintf(ret, LINE_SIZE, PROMISE_PREFIX "%u " PROMISE_KEY_PREFIX "%s\n", p->min_names,
                   recipient);
}

sl_rc sl_joint_promise_write(const struct sl_joint_promise *p, struct sl_buf *letter,
                             struct sl_err *err)
{
    char line[LINE_SIZE];

    if (!is_valid_name_threshold(p->min_names))
        return sl_fail(err, SL_E_USAGE,
                       _("a joint letter must set how many people have to sign before their names "
                         "are published, from %u to %u: use --at NUMBER"),
                       SL_JOINT_PROMISE_MIN, SL_JOINT_PROMISE_MAX);
    format_promise_line(p, line);
    return sl_buf_put(letter, sl_view_of(line), err);
}

bool sl_joint_promise_read(struct sl_view letter, struct sl_joint_promise *ret)
{
    struct sl_view last = letter;
    struct sl_joint_promise p;
    char reencoded[LINE_SIZE];

    for (struct sl_view rest = letter; rest.len > 0; (void)sl_view_until(&rest, '\n'))
        last = rest;
    struct sl_view in = last;
    if (!sl_field_skip_prefix(&in, PROMISE_PREFIX))
        return false;
    uint64_t names = sl_view_number(sl_view_until(&in, ' '));
    if (!is_valid_name_threshold(names) || !sl_field_skip_prefix(&in, PROMISE_KEY_PREFIX) ||
        sl_age_recipient_parse(sl_view_until(&in, '\n'), &p.recipient, NULL) != SL_OK)
        return false;
    p.min_names = (unsigned)names;
    format_promise_line(&p, reencoded);
    if (!sl_view_is(last, reencoded))
        return false;
    *ret = p;
    return true;
}

unsigned sl_joint_promise_find_line(struct sl_view text)
{
    for (unsigned number = 1; text.len > 0; number++)
        if (sl_field_has_prefix(sl_view_until(&text, '\n'), PROMISE_PREFIX))
            return number;
    return 0;
}

/* ---- Validating, writing and parsing one signer's name and contact details ---- */

/* A line must look on a terminal and in the list exactly as it is stored: no control or invisible
 * characters, and no space at either end (LETTER-5). */
static enum sl_joint_fault validate_printable_line(struct sl_view line, size_t max)
{
    char printable[SL_JOINT_NAME_MAX + 16];

    if (line.len == 0)
        return SL_JOINT_EMPTY;
    if (line.len > max)
        return SL_JOINT_TOO_LONG;
    bool plain = sl_view_is(line, sl_message_escape(line, printable, sizeof printable));
    sl_wipe(printable, sizeof printable);
    return plain && line.at[0] != ' ' && line.at[line.len - 1] != ' ' ? SL_JOINT_VALID
                                                                      : SL_JOINT_BAD_CHARACTER;
}

enum sl_joint_fault sl_joint_validate_name(struct sl_view name)
{
    /* A name that begins with '#' could be mistaken for a header line in the published list. */
    return sl_field_has_prefix(name, "#") ? SL_JOINT_BAD_CHARACTER
                                          : validate_printable_line(name, SL_JOINT_NAME_MAX);
}

enum sl_joint_fault sl_joint_validate_contact(struct sl_view contact)
{
    return validate_printable_line(contact, SL_JOINT_CONTACT_MAX);
}

static uint8_t *copy_with_newline(uint8_t *at, struct sl_view line)
{
    memcpy(at, line.at, line.len);
    at[line.len] = '\n';
    return at + line.len + 1;
}

bool sl_joint_signer_write(const struct sl_joint_name *n, uint8_t ret[SL_JOINT_PLAIN_BYTES])
{
    char letter[HASH_TEXT + 1] = "";

    if (sl_joint_validate_name(n->name) != SL_JOINT_VALID ||
        sl_joint_validate_contact(n->contact) != SL_JOINT_VALID)
        return false;
    sl_hex_encode((struct sl_view){ n->letter_hash, sizeof n->letter_hash }, letter);
    /* Pad with zeros, so that every encrypted name has the same size (LETTER-2). */
    memset(ret, 0, SL_JOINT_PLAIN_BYTES);
    (void)copy_with_newline(copy_with_newline(copy_with_newline(ret, n->name), n->contact),
                            sl_view_of(letter));
    return true;
}

bool sl_joint_signer_read(struct sl_view plain, struct sl_joint_name *ret)
{
    uint8_t reencoded[SL_JOINT_PLAIN_BYTES];
    struct sl_view in = plain;
    struct sl_joint_name n;

    if (plain.len != SL_JOINT_PLAIN_BYTES)
        return false;
    n.name = sl_view_until(&in, '\n');
    n.contact = sl_view_until(&in, '\n');
    bool valid = sl_hex_decode(sl_view_until(&in, '\n'), n.letter_hash, sizeof n.letter_hash) &&
                 sl_joint_signer_write(&n, reencoded) &&
                 sl_constant_time_equal(reencoded, plain.at, sizeof reencoded);
    sl_wipe(reencoded, sizeof reencoded);
    if (valid)
        *ret = n;
    return valid;
}

/* ---- Writing and parsing a joint letter's published list of names ---- */

sl_rc sl_joint_check_enough_names(unsigned remaining, unsigned promised, struct sl_err *err)
{
    /* The list may be written only with at least the promised number of names (LETTER-3). */
    if (remaining >= promised)
        return SL_OK;
    /* The singular has its own message, because the browser pages do not support plural forms. */
    if (remaining == 1)
        return sl_fail(err, SL_E_REFUSED,
                       _("Only one name remains on the joint letter, but its signers were promised "
                         "at least %u. No name will be published. Collect names again with a new "
                         "letter, or give up and delete them."),
                       promised);
    return sl_fail(err, SL_E_REFUSED,
                   _("Only %u names remain, but the signers of the joint letter were promised at "
                     "least %u. No name will be published. Collect names again with a new letter, "
                     "or give up and delete them."),
                   remaining, promised);
}

static int compare_views(const void *one, const void *other)
{
    const struct sl_view *a = one, *b = other;
    int cmp = memcmp(a->at, b->at, a->len < b->len ? a->len : b->len);

    return cmp != 0 ? cmp : (a->len > b->len) - (a->len < b->len);
}

struct keyed_name {
    uint8_t key[SL_SHA256_BYTES]; /* a hash that is equal for names that look the same */
    struct sl_view name;
};

/* Returns false if the name has no visible letter or digit. */
static bool make_name_comparison_key(struct sl_view name, struct keyed_name *ret)
{
    char text[SL_JOINT_NAME_MAX + 1], skeleton[SL_JOINT_NAME_MAX + 1];
    size_t len = 0;

    (void)snprintf(text, sizeof text, "%.*s", (int)name.len, (const char *)name.at);
    sl_confusables_skeleton(text, skeleton);
    for (const char *at = skeleton; *at != '\0'; at++)
        if ((*at & 0x80) != 0 || isalnum((unsigned char)*at))
            text[len++] = *at;
    sl_sha256_of((struct sl_view){ (const uint8_t *)text, len }, ret->key);
    ret->name = name;
    sl_wipe(text, sizeof text);
    sl_wipe(skeleton, sizeof skeleton);
    return len > 0;
}

static bool are_lookalike_names(const struct keyed_name *a, const struct keyed_name *b)
{
    return memcmp(a->key, b->key, sizeof a->key) == 0;
}

static int compare_lookalike_key_then_name(const void *one, const void *other)
{
    const struct keyed_name *a = one, *b = other;
    int cmp = memcmp(a->key, b->key, sizeof a->key);

    return cmp != 0 ? cmp : compare_views(&a->name, &b->name);
}

/* Without this check, repeated names or invisible lines could pad a list to the promised number
 * (LETTER-9). */
static sl_rc check_names_distinct(struct sl_view lines, size_t count, struct sl_err *err)
{
    struct keyed_name *all = calloc(count + 1, sizeof *all);
    bool distinct = true;

    SL_TRY(sl_check_alloc(all, err));
    for (size_t i = 0; i < count; i++)
        distinct &= make_name_comparison_key(sl_view_until(&lines, '\n'), &all[i]);
    qsort(all, count, sizeof *all, compare_lookalike_key_then_name);
    for (size_t i = 1; i < count; i++)
        distinct &= !are_lookalike_names(&all[i - 1], &all[i]);
    free(all);
    return distinct ? SL_OK
                    : sl_fail(err, SL_E_REFUSED,
                              _("the joint letter's list of names has the same name twice, or a "
                                "line without a name"));
}

static void format_name_list_header(const struct sl_joint_list *list, char ret[LINE_SIZE])
{
    char letter[HASH_TEXT + 1] = "";

    sl_hex_encode((struct sl_view){ list->letter_hash, sizeof list->letter_hash }, letter);
    (void)snprintf(ret, LINE_SIZE, LIST_PREFIX "%u," LIST_PROMISED "%u," LIST_LETTER "%s",
                   list->name_count, list->promised, letter);
}

static sl_rc append_list_line(struct sl_buf *out, struct sl_view line, struct sl_err *err)
{
    SL_TRY(sl_buf_put(out, line, err));
    return sl_buf_put(out, sl_view_of("\n"), err);
}

/* Appends a line for each name. The second of two people with one name becomes "NAME (2)". */
static sl_rc write_names_numbering_repeats(const struct sl_view *names, size_t count,
                                           struct sl_buf *lines, struct sl_err *err)
{
    struct keyed_name *all = calloc(count + 1, sizeof *all);
    sl_rc rc = SL_OK;

    SL_TRY(sl_check_alloc(all, err));
    for (size_t i = 0; i < count; i++)
        (void)make_name_comparison_key(names[i], &all[i]);
    qsort(all, count, sizeof *all, compare_lookalike_key_then_name);
    for (size_t i = 0, number = 1; i < count && rc == SL_OK; i++) {
        char suffix[SUFFIX_SIZE] = "";
        number = i > 0 && are_lookalike_names(&all[i - 1], &all[i]) ? number + 1 : 1;
        if (number > 1)
            (void)snprintf(suffix, sizeof suffix, " (%zu)", number);
        rc = sl_buf_put(lines, all[i].name, err);
        if (rc == SL_OK)
            rc = append_list_line(lines, sl_view_of(suffix), err);
    }
    free(all);
    return rc;
}

sl_rc sl_joint_list_write(const struct sl_joint_list *list, struct sl_view *names,
                          struct sl_buf *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) lines =
        sl_buf_upto((size_t)list->name_count * (SL_JOINT_NAME_MAX + SUFFIX_SIZE));
    char header[LINE_SIZE];

    SL_TRY(sl_joint_check_enough_names(list->name_count, list->promised, err));
    SL_TRY(write_names_numbering_repeats(names, list->name_count, &lines, err));
    struct sl_view rest = sl_buf_view(&lines);
    for (unsigned i = 0; i < list->name_count; i++)
        names[i] = sl_view_until(&rest, '\n');
    /* Sort the names, so that nobody appears to have signed first (LETTER-9). */
    qsort(names, list->name_count, sizeof *names, compare_views);
    format_name_list_header(list, header);
    SL_TRY(append_list_line(out, sl_view_of(header), err));
    for (unsigned i = 0; i < list->name_count; i++)
        SL_TRY(append_list_line(out, names[i], err));
    return SL_OK;
}

static bool parse_name_list_header(struct sl_view line, struct sl_joint_list *ret)
{
    struct sl_view in = line;
    char reencoded[LINE_SIZE];

    if (!sl_field_skip_prefix(&in, LIST_PREFIX))
        return false;
    uint64_t names = sl_view_number(sl_view_until(&in, ','));
    if (names > LIST_NAMES_MAX || !sl_field_skip_prefix(&in, LIST_PROMISED))
        return false;
    uint64_t promised = sl_view_number(sl_view_until(&in, ','));
    if (!is_valid_name_threshold(promised) || !sl_field_skip_prefix(&in, LIST_LETTER) ||
        !sl_hex_decode(in, ret->letter_hash, sizeof ret->letter_hash))
        return false;
    ret->name_count = (unsigned)names;
    ret->promised = (unsigned)promised;
    format_name_list_header(ret, reencoded);
    return sl_view_is(line, reencoded);
}

sl_rc sl_joint_list_read(struct sl_view text, struct sl_joint_list *ret, struct sl_err *err)
{
    struct sl_view rest = text, previous = sl_view_of("");
    struct sl_joint_list list;
    size_t count = 0;

    if (text.len == 0 || !parse_name_list_header(sl_view_until(&rest, '\n'), &list))
        return SL_E_MISSING;
    const struct sl_view lines = rest;
    bool valid = text.at[text.len - 1] == '\n';
    for (; valid && rest.len > 0; count++) {
        struct sl_view name = sl_view_until(&rest, '\n');
        valid =
            sl_joint_validate_name(name) == SL_JOINT_VALID && compare_views(&previous, &name) <= 0;
        previous = name;
    }
    if (!valid || count != list.name_count)
        return sl_fail(err, SL_E_REFUSED,
                       _("this list of names was changed after it was written: its names do not "
                         "match its first line"));
    SL_TRY(sl_joint_check_enough_names(list.name_count, list.promised, err));
    SL_TRY(check_names_distinct(lines, count, err));
    *ret = list;
    return SL_OK;
}
