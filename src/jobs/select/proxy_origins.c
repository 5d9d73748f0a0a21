/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A proxy roll is stored just before or after its card, by the same author, and each of its files
 * has the time of a file on that card. So the files choose between the neighbours.
 */
#include "select/proxy_origins.h"

#include <stdio.h>
#include <string.h>

#include "journal/answered.h"
#include "select/proxies.h"
#include "select/selection.h"

#define NO_ROLL     SL_PROXY_ORIGINS_NONE
#define AUTHORS_MAX 32u /* of one name; sl_proxy_versions_compare() separates any others */

struct namesakes {
    size_t from, to; /* a range of the journal that includes them all */
    size_t originals, proxy_rolls;
    size_t first, same_suffix; /* originals, by index in the journal */
    bool has_same_author;
    size_t before, after; /* the neighbours in time */
};

struct search {
    struct sl *sl;
    const struct sl_production *prod;
    struct sl_journal *journal;
    const struct sl_roll *proxies;
    struct namesakes namesakes;
    struct sl_err failure;
    /* It has checksum manifests or a report, so another program made its clips, at any time. */
    bool is_ordinary_offload;
};

/* The clocks of two laptops cannot be compared, so an original by the same author is preferred. */
static bool is_candidate(const struct namesakes *n, const struct sl_roll *proxies,
                         const struct sl_roll *other)
{
    return sl_proxies_belong_to_roll(proxies, other) &&
           (!n->has_same_author || strcmp(other->author, proxies->author) == 0);
}

/* Rolls are sorted by name, and then by time. */
static struct namesakes find_namesakes(const struct sl_journal *j, const struct sl_roll *proxies)
{
    char name[SL_ROLL_NAME_TEXT];

    sl_proxies_original_roll_name(proxies->name, name);
    const struct sl_view card = { (const uint8_t *)name, strcspn(name, "~") };
    struct namesakes n = { .from = sl_journal_seek_roll(j, proxies->locker, card, false),
                           .to = sl_journal_seek_roll(j, proxies->locker, card, true),
                           .first = NO_ROLL,
                           .same_suffix = NO_ROLL,
                           .before = NO_ROLL,
                           .after = NO_ROLL };
    for (size_t i = n.from; i < n.to; i++) {
        const struct sl_roll other = sl_journal_roll_at(j, i);
        n.proxy_rolls += sl_journal_same_roll_name(proxies, &other);
        if (!sl_proxies_belong_to_roll(proxies, &other))
            continue;
        n.first = n.originals++ == 0 ? i : n.first;
        n.same_suffix = strcmp(other.name, name) == 0 ? i : n.same_suffix;
        n.has_same_author |= strcmp(other.author, proxies->author) == 0;
    }
    for (size_t i = n.from; i < n.to && n.after == NO_ROLL; i++) {
        const struct sl_roll other = sl_journal_roll_at(j, i);
        if (is_candidate(&n, proxies, &other))
            *(other.claimed_time > proxies->claimed_time ? &n.after : &n.before) = i;
    }
    return n;
}

/* ---- comparing a proxy roll's files with a card's ---- */

enum likeness { UNRELATED, UNKNOWN, PARTLY_MADE_FROM, MADE_FROM };

struct card_file {
    uint64_t bytes, hash_prefix;
};

struct comparison {
    struct sl_name_index of_original; /* of struct card_file, by time */
    bool is_built, has_generated, has_own, has_other;
};

/* A camera's proxy clip is a copy of a file on the card, and a shrunk one has only its time. */
static bool has_source(const struct sl_name_index *files, struct sl_view time,
                       struct card_file proxy)
{
    bool has_time = false, has_other_content = false;
    struct card_file file;

    for (size_t row = sl_name_index_lower_bound(files, 0, time);
         sl_name_index_row_matches(files, row, 0, time); row++) {
        (void)sl_name_index_get_value(files, row, &file);
        if (file.hash_prefix == proxy.hash_prefix)
            return true;
        has_time = true;
        has_other_content |= file.bytes == proxy.bytes;
    }
    return has_time && !has_other_content;
}

static sl_rc compare_file(void *comparison, const struct sl_manifest_line *line, struct sl_err *err)
{
    struct comparison *c = comparison;
    struct card_file file = { .bytes = line->size };
    char time[24];

    c->has_generated |= c->is_built && line->generated_kind[0] != '\0';
    if (line->type != SL_MANIFEST_FILE || line->generated_kind[0] != '\0')
        return SL_OK;
    (void)snprintf(time, sizeof time, "%lld", (long long)line->mtime_s);
    memcpy(&file.hash_prefix, line->sha256, sizeof file.hash_prefix);
    if (!c->is_built)
        return sl_name_index_add(&c->of_original, 0, sl_view_of(time), &file, err);
    *(has_source(&c->of_original, sl_view_of(time), file) ? &c->has_own : &c->has_other) = true;
    return SL_OK;
}

/* An unreadable roll is reported when it is restored. */
static bool list_files(struct search *s, const struct sl_roll *roll, struct comparison *c)
{
    const struct sl_restore_args args = sl_restore_setup_args(s->sl, s->prod, s->journal, roll);
    struct sl_err cause = { 0 };

    const sl_rc rc = sl_restore_list_files(&args, compare_file, c, &cause);
    if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
        (void)sl_fail_from(&s->failure, rc, &cause);
    return rc == SL_OK;
}

static enum likeness compare_with(struct search *s, size_t index)
{
    if (index == NO_ROLL || s->failure.rc != SL_OK)
        return UNRELATED;
    const struct sl_roll original = sl_journal_roll_at(s->journal, index);
    struct comparison c = { .of_original =
                                sl_name_index_new(s->journal->pager, sizeof(struct card_file)) };

    const bool is_listed = list_files(s, &original, &c);
    c.is_built = sl_name_index_build(&c.of_original, &s->failure) == SL_OK;
    const bool are_proxies_listed = c.is_built && list_files(s, s->proxies, &c);
    sl_name_index_clear(&c.of_original);
    s->is_ordinary_offload |= c.has_generated;
    if (are_proxies_listed && c.has_own)
        return c.has_other ? PARTLY_MADE_FROM : MADE_FROM;
    const bool may_be_related = !is_listed || !original.complete || !are_proxies_listed;
    return may_be_related && s->namesakes.has_same_author ? UNKNOWN : UNRELATED;
}

/* ---- choosing the original ---- */

static size_t choose_original(struct search *s)
{
    const struct namesakes *n = &s->namesakes;

    /* Listing a roll at the keepers is slow, and only parcels bring proxies without their card. */
    if (n->originals == 0 || (n->originals == 1 && n->proxy_rolls == 1 && n->has_same_author &&
                              !sl_journal_is_only_from_parcels(s->journal)))
        return n->first;
    /* A card that was offloaded twice matches both neighbours. */
    const bool prefers_later = n->originals == n->proxy_rolls && n->same_suffix == n->after;
    const size_t near = prefers_later ? n->after : n->before;
    const size_t other = prefers_later ? n->before : n->after;
    const enum likeness of_near = compare_with(s, near);
    if (of_near == MADE_FROM)
        return near;
    const enum likeness of_other = compare_with(s, other);
    if (of_other == MADE_FROM)
        return other;
    /* The laptop's clock may have been set between two offloads. */
    for (size_t i = n->from; i < n->to && of_near != UNKNOWN && of_other != UNKNOWN; i++) {
        const struct sl_roll roll = sl_journal_roll_at(s->journal, i);
        if (i != near && i != other && sl_proxies_belong_to_roll(s->proxies, &roll) &&
            compare_with(s, i) == MADE_FROM)
            return i;
    }
    if (s->is_ordinary_offload)
        return n->same_suffix != NO_ROLL ? n->same_suffix : n->first;
    if (of_near == UNRELATED && of_other == UNRELATED)
        return NO_ROLL;
    return of_near == UNRELATED || (of_other != UNRELATED && other == n->same_suffix) ? other
                                                                                      : near;
}

sl_rc sl_proxy_origins_find(struct sl *sl, const struct sl_production *prod, struct sl_journal *j,
                            const struct sl_roll *proxies, size_t *ret, struct sl_err *err)
{
    struct search s = { .sl = sl,
                        .prod = prod,
                        .journal = j,
                        .proxies = proxies,
                        .namesakes = find_namesakes(j, proxies) };
    const size_t original = choose_original(&s);

    if (s.failure.rc != SL_OK)
        return sl_fail_from(err, s.failure.rc, &s.failure);
    *ret = original;
    return SL_OK;
}

/* ---- renaming the proxy rolls ---- */

struct renaming {
    struct sl *sl;
    const struct sl_production *prod;
    struct sl_journal *journal;
    struct sl_err failure;
    struct sl_roll last;              /* the last proxy roll without an original */
    const char *authors[AUTHORS_MAX]; /* of such rolls with that name */
    unsigned author_count;
};

/* Without their originals, the rolls of one author may be of one card, and others are not. */
static unsigned choose_free_place(struct renaming *r, const struct sl_roll *proxies)
{
    unsigned originals = 0, author = 0;

    if (!sl_journal_same_roll_name(&r->last, proxies))
        r->author_count = 0;
    r->last = *proxies;
    while (author < r->author_count && strcmp(r->authors[author], proxies->author) != 0)
        author++;
    if (author == r->author_count && author < AUTHORS_MAX)
        r->authors[r->author_count++] = proxies->author;
    const struct namesakes n = find_namesakes(r->journal, proxies);
    /* An unconfirmed original has a suffix too. */
    for (size_t i = sl_journal_trusted_roll_count(r->journal);
         n.originals + author > 0 && i < sl_journal_total_roll_count(r->journal); i++) {
        const struct sl_roll roll = sl_journal_roll_at(r->journal, i);
        originals += sl_proxies_belong_to_roll(proxies, &roll);
    }
    return (unsigned)n.originals + originals + author + 1;
}

static bool take_originals_suffix(const struct sl_journal *j, struct sl_roll *roll, void *renaming)
{
    struct renaming *r = renaming;
    const size_t len = strcspn(roll->name, "~");
    size_t index = NO_ROLL;

    if (roll->revoked || !sl_proxies_is_proxy_roll(roll->name) || r->failure.rc != SL_OK ||
        sl_proxy_origins_find(r->sl, r->prod, r->journal, roll, &index, &r->failure) != SL_OK)
        return true;
    if (index != NO_ROLL) {
        const struct sl_roll original = sl_journal_roll_at(j, index);
        (void)snprintf(roll->name + len, sizeof roll->name - len, "%s",
                       original.name + strcspn(original.name, "~"));
        return true;
    }
    const unsigned place = choose_free_place(r, roll);
    roll->name[len] = '\0';
    if (place > 1)
        (void)snprintf(roll->name + len, sizeof roll->name - len, "~%u", place);
    return true;
}

sl_rc sl_proxy_origins_match_suffixes(struct sl *sl, const struct sl_production *prod,
                                      struct sl_journal *j, struct sl_err *err)
{
    struct renaming r = { .sl = sl, .prod = prod, .journal = j };

    SL_TRY(sl_journal_filter_rolls(j, take_originals_suffix, &r, err));
    return r.failure.rc == SL_OK ? SL_OK : sl_fail_from(err, r.failure.rc, &r.failure);
}
