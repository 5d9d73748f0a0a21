/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes and parses the three formats of a joint letter: the promise line, a name, and the list of
 * names. Each parser extracts the values, writes them again and compares, so each format has
 * exactly one spelling.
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

#define PROMISE        "# printed with "
#define PROMISE_TO     "names or more: "
#define LIST           "# names: "
#define LIST_PROMISED  " promised: "
#define LIST_LETTER    " letter: "
#define LINE_ROOM      160u
#define SUFFIX_ROOM    24u
#define HASH_TEXT      ((size_t)2 * SL_SHA256_BYTES)
#define LIST_NAMES_MAX 1000000u

_Static_assert(SL_JOINT_NAME_MAX + SL_JOINT_REACH_MAX + HASH_TEXT + 3 <= SL_JOINT_PLAIN, "a name");

static bool can_be_promised(uint64_t names)
{
    return names >= SL_JOINT_LEAST && names <= SL_JOINT_MOST;
}

/* ---- the letter's last line ---- */

static void promise_text(const struct sl_promise *p, char ret[LINE_ROOM])
{
    char to[SL_AGE_RECIPIENT_TEXT];

    sl_age_recipient_text(&p->to, to);
    (void)snprintf(ret, LINE_ROOM, PROMISE "%u " PROMISE_TO "%s\n", p->names, to); /* LETTER-1 */
}

sl_rc sl_promise_write(const struct sl_promise *p, struct sl_buf *letter, struct sl_err *err)
{
    char line[LINE_ROOM];

    if (!can_be_promised(p->names))
        return sl_fail(err, SL_E_USAGE,
                       _("a joint letter must set how many people have to sign before their names "
                         "are published, from %u to %u: use --at NUMBER"),
                       SL_JOINT_LEAST, SL_JOINT_MOST);
    promise_text(p, line);
    return sl_buf_put(letter, sl_view_of(line), err);
}

bool sl_promise_read(struct sl_view letter, struct sl_promise *ret)
{
    struct sl_view last = letter;
    struct sl_promise p;
    char again[LINE_ROOM];

    for (struct sl_view rest = letter; rest.len > 0; (void)sl_view_until(&rest, '\n'))
        last = rest;
    struct sl_view in = last;
    if (!sl_field_past(&in, PROMISE))
        return false;
    uint64_t names = sl_view_number(sl_view_until(&in, ' '));
    if (!can_be_promised(names) || !sl_field_past(&in, PROMISE_TO) ||
        sl_age_recipient_read(sl_view_until(&in, '\n'), &p.to, NULL) != SL_OK)
        return false;
    p.names = (unsigned)names;
    promise_text(&p, again);
    if (!sl_view_is(last, again))
        return false;
    *ret = p;
    return true;
}

unsigned sl_promise_line(struct sl_view text)
{
    for (unsigned number = 1; text.len > 0; number++)
        if (sl_field_begins(sl_view_until(&text, '\n'), PROMISE))
            return number;
    return 0;
}

/* ---- a name ---- */

/* LETTER-5: what a terminal and a list show is what stands there. */
static enum sl_joint_fault fault_of(struct sl_view line, size_t most)
{
    char shown[SL_JOINT_NAME_MAX + 16];

    if (line.len == 0)
        return SL_JOINT_EMPTY;
    if (line.len > most)
        return SL_JOINT_LONG;
    bool plain = sl_view_is(line, sl_plain(line, shown, sizeof shown));
    sl_wipe(shown, sizeof shown);
    return plain && line.at[0] != ' ' && line.at[line.len - 1] != ' ' ? SL_JOINT_RIGHT
                                                                      : SL_JOINT_SIGN;
}

enum sl_joint_fault sl_joint_name_fault(struct sl_view name)
{
    /* In the list it could pass for a line of ours. */
    return sl_field_begins(name, "#") ? SL_JOINT_SIGN : fault_of(name, SL_JOINT_NAME_MAX);
}

enum sl_joint_fault sl_joint_reach_fault(struct sl_view reach)
{
    return fault_of(reach, SL_JOINT_REACH_MAX);
}

static uint8_t *put_line(uint8_t *at, struct sl_view line)
{
    memcpy(at, line.at, line.len);
    at[line.len] = '\n';
    return at + line.len + 1;
}

bool sl_joint_name_write(const struct sl_joint_name *n, uint8_t ret[SL_JOINT_PLAIN])
{
    char letter[HASH_TEXT + 1] = "";

    if (sl_joint_name_fault(n->name) != SL_JOINT_RIGHT ||
        sl_joint_reach_fault(n->reach) != SL_JOINT_RIGHT)
        return false;
    sl_hex_write((struct sl_view){ n->letter, sizeof n->letter }, letter);
    memset(ret, 0, SL_JOINT_PLAIN); /* LETTER-2 */
    (void)put_line(put_line(put_line(ret, n->name), n->reach), sl_view_of(letter));
    return true;
}

bool sl_joint_name_read(struct sl_view plain, struct sl_joint_name *ret)
{
    uint8_t again[SL_JOINT_PLAIN];
    struct sl_view in = plain;
    struct sl_joint_name n;

    if (plain.len != SL_JOINT_PLAIN)
        return false;
    n.name = sl_view_until(&in, '\n');
    n.reach = sl_view_until(&in, '\n');
    bool right = sl_hex_read(sl_view_until(&in, '\n'), n.letter, sizeof n.letter) &&
                 sl_joint_name_write(&n, again) && sl_same(again, plain.at, sizeof again);
    sl_wipe(again, sizeof again);
    if (right)
        *ret = n;
    return right;
}

/* ---- the list ---- */

sl_rc sl_joint_enough(unsigned remain, unsigned promised, struct sl_err *err)
{
    if (remain >= promised) /* LETTER-3 */
        return SL_OK;
    if (remain == 1) /* a page knows no plurals */
        return sl_fail(err, SL_E_REFUSED,
                       _("Only one name remains on the joint letter, but its signers were promised "
                         "at least %u. No name will be published. Collect names again with a new "
                         "letter, or give up and delete them."),
                       promised);
    return sl_fail(err, SL_E_REFUSED,
                   _("Only %u names remain, but the signers of the joint letter were promised at "
                     "least %u. No name will be published. Collect names again with a new letter, "
                     "or give up and delete them."),
                   remain, promised);
}

static int by_bytes(const void *one, const void *other)
{
    const struct sl_view *a = one, *b = other;
    int order = memcmp(a->at, b->at, a->len < b->len ? a->len : b->len);

    return order != 0 ? order : (a->len > b->len) - (a->len < b->len);
}

struct keyed_name {
    uint8_t key[SL_SHA256_BYTES]; /* equal for names that look the same */
    struct sl_view name;
};

/* False: no letter or digit of the name is visible. */
static bool key_name(struct sl_view name, struct keyed_name *ret)
{
    char text[SL_JOINT_NAME_MAX + 1], looks[SL_JOINT_NAME_MAX + 1];
    size_t len = 0;

    (void)snprintf(text, sizeof text, "%.*s", (int)name.len, (const char *)name.at);
    sl_alike(text, looks);
    for (const char *at = looks; *at != '\0'; at++)
        if ((*at & 0x80) != 0 || isalnum((unsigned char)*at))
            text[len++] = *at;
    sl_sha256_of((struct sl_view){ (const uint8_t *)text, len }, ret->key);
    ret->name = name;
    sl_wipe(text, sizeof text);
    sl_wipe(looks, sizeof looks);
    return len > 0;
}

static bool look_the_same(const struct keyed_name *a, const struct keyed_name *b)
{
    return memcmp(a->key, b->key, sizeof a->key) == 0;
}

static int by_key(const void *one, const void *other)
{
    const struct keyed_name *a = one, *b = other;
    int order = memcmp(a->key, b->key, sizeof a->key);

    return order != 0 ? order : by_bytes(&a->name, &b->name);
}

/* LETTER-9: one name on many lines, or lines that show nothing, would fill any count. */
static sl_rc check_distinct(struct sl_view lines, size_t count, struct sl_err *err)
{
    struct keyed_name *all = calloc(count + 1, sizeof *all);
    bool distinct = true;

    SL_TRY(sl_have(all, err));
    for (size_t i = 0; i < count; i++)
        distinct &= key_name(sl_view_until(&lines, '\n'), &all[i]);
    qsort(all, count, sizeof *all, by_key);
    for (size_t i = 1; i < count; i++)
        distinct &= !look_the_same(&all[i - 1], &all[i]);
    free(all);
    return distinct ? SL_OK
                    : sl_fail(err, SL_E_REFUSED,
                              _("the joint letter's list of names has the same name twice, or a "
                                "line without a name"));
}

static void head_text(const struct sl_joint_list *l, char ret[LINE_ROOM])
{
    char letter[HASH_TEXT + 1] = "";

    sl_hex_write((struct sl_view){ l->letter, sizeof l->letter }, letter);
    (void)snprintf(ret, LINE_ROOM, LIST "%u," LIST_PROMISED "%u," LIST_LETTER "%s", l->names,
                   l->promised, letter);
}

static sl_rc put_list_line(struct sl_buf *out, struct sl_view line, struct sl_err *err)
{
    SL_TRY(sl_buf_put(out, line, err));
    return sl_buf_put(out, sl_view_of("\n"), err);
}

/* Appends a line for each name. The second of two people with one name becomes "NAME (2)". */
static sl_rc number_namesakes(const struct sl_view *names, size_t count, struct sl_buf *lines,
                              struct sl_err *err)
{
    struct keyed_name *all = calloc(count + 1, sizeof *all);
    sl_rc rc = SL_OK;

    SL_TRY(sl_have(all, err));
    for (size_t i = 0; i < count; i++)
        (void)key_name(names[i], &all[i]);
    qsort(all, count, sizeof *all, by_key);
    for (size_t i = 0, number = 1; i < count && rc == SL_OK; i++) {
        char suffix[SUFFIX_ROOM] = "";
        number = i > 0 && look_the_same(&all[i - 1], &all[i]) ? number + 1 : 1;
        if (number > 1)
            (void)snprintf(suffix, sizeof suffix, " (%zu)", number);
        rc = sl_buf_put(lines, all[i].name, err);
        if (rc == SL_OK)
            rc = put_list_line(lines, sl_view_of(suffix), err);
    }
    free(all);
    return rc;
}

sl_rc sl_joint_list_write(const struct sl_joint_list *l, struct sl_view *names, struct sl_buf *out,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) lines = sl_buf_upto((size_t)l->names * (SL_JOINT_NAME_MAX + SUFFIX_ROOM));
    char head[LINE_ROOM];

    SL_TRY(sl_joint_enough(l->names, l->promised, err));
    SL_TRY(number_namesakes(names, l->names, &lines, err));
    struct sl_view rest = sl_buf_view(&lines);
    for (unsigned i = 0; i < l->names; i++)
        names[i] = sl_view_until(&rest, '\n');
    qsort(names, l->names, sizeof *names, by_bytes); /* LETTER-9: nobody was first */
    head_text(l, head);
    SL_TRY(put_list_line(out, sl_view_of(head), err));
    for (unsigned i = 0; i < l->names; i++)
        SL_TRY(put_list_line(out, names[i], err));
    return SL_OK;
}

static bool read_head(struct sl_view line, struct sl_joint_list *ret)
{
    struct sl_view in = line;
    char again[LINE_ROOM];

    if (!sl_field_past(&in, LIST))
        return false;
    uint64_t names = sl_view_number(sl_view_until(&in, ','));
    if (names > LIST_NAMES_MAX || !sl_field_past(&in, LIST_PROMISED))
        return false;
    uint64_t promised = sl_view_number(sl_view_until(&in, ','));
    if (!can_be_promised(promised) || !sl_field_past(&in, LIST_LETTER) ||
        !sl_hex_read(in, ret->letter, sizeof ret->letter))
        return false;
    ret->names = (unsigned)names;
    ret->promised = (unsigned)promised;
    head_text(ret, again);
    return sl_view_is(line, again);
}

sl_rc sl_joint_list_read(struct sl_view text, struct sl_joint_list *ret, struct sl_err *err)
{
    struct sl_view rest = text, before = sl_view_of("");
    struct sl_joint_list l;
    size_t count = 0;

    if (text.len == 0 || !read_head(sl_view_until(&rest, '\n'), &l))
        return SL_E_MISSING;
    const struct sl_view lines = rest;
    bool right = text.at[text.len - 1] == '\n';
    for (; right && rest.len > 0; count++) {
        struct sl_view name = sl_view_until(&rest, '\n');
        right = sl_joint_name_fault(name) == SL_JOINT_RIGHT && by_bytes(&before, &name) <= 0;
        before = name;
    }
    if (!right || count != l.names)
        return sl_fail(err, SL_E_REFUSED,
                       _("this list of names was changed after it was written: its names do not "
                         "match its first line"));
    SL_TRY(sl_joint_enough(l.names, l.promised, err));
    SL_TRY(check_distinct(lines, count, err));
    *ret = l;
    return SL_OK;
}
