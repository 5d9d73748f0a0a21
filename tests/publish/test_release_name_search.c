/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Words that tell who made a film: the first one is found, wherever it stands, and nothing else is.
 */
#include <stdlib.h>
#include <string.h>

#include "check.h"
#include "publish/release_name_search.h"

static uint32_t draw(uint32_t *seed)
{
    *seed = *seed * 1664525u + 1013904223u;
    return *seed >> 8;
}

/* RELEASE-2 */
static void tells__pass_over_short_words_and_doubles(void)
{
    struct sl_name_search *t = malloc(sizeof *t);
    const struct sl_view in = { (const uint8_t *)"xx anahita xx attic", 19 };
    size_t at = 0;

    CHECK(t != NULL);
    sl_name_search_init(t);
    CHECK(sl_name_search_find(t, in, &at) == NULL);
    CHECK_EQ(sl_name_search_add(t, "", "attic", NULL), SL_OK);
    CHECK_EQ(sl_name_search_add(t, "", NULL, NULL), SL_OK);
    CHECK_EQ(t->count, 0);
    CHECK_EQ(sl_name_search_add(t, "a person", "anahita", NULL), SL_OK);
    CHECK_EQ(sl_name_search_add(t, "a keeper", "anahita", NULL), SL_OK);
    CHECK_EQ(t->count, 1);
    const struct sl_name_search_term *found = sl_name_search_find(t, in, &at);
    CHECK(found != NULL && strcmp(found->description, "a person") == 0);
    CHECK_EQ(at, 3);
    sl_name_search_clear(t);
    free(t);
}

/* Against looking at every byte, in texts of few letters, where much nearly fits. */
static void tells__are_found_where_a_plain_search_finds_them(void)
{
    struct sl_name_search *t = malloc(sizeof *t);
    const uint32_t first = (uint32_t)check_seed(1);
    unsigned hits = 0;

    CHECK(t != NULL);
    for (uint32_t seed = first; seed - first < 3000; seed++) {
        uint32_t s = seed;
        char words[3][12] = { "", "", "" };
        uint8_t in[200];
        size_t want = sizeof in, at = sizeof in;
        sl_name_search_init(t);
        for (size_t w = 0; w < 3; w++) {
            size_t len = 6 + draw(&s) % 5;
            for (size_t i = 0; i < len; i++)
                words[w][i] = (char)('a' + draw(&s) % 2);
            CHECK_EQ(sl_name_search_add(t, "", words[w], NULL), SL_OK);
        }
        for (size_t i = 0; i < sizeof in; i++)
            in[i] = (uint8_t)('a' + draw(&s) % (2 + seed % 2));
        for (size_t i = 0; i < sizeof in && want == sizeof in; i++)
            for (size_t w = 0; w < 3; w++)
                if (strlen(words[w]) <= sizeof in - i &&
                    memcmp(in + i, words[w], strlen(words[w])) == 0)
                    want = i;
        CHECK_EQ(sl_name_search_find(t, (struct sl_view){ in, sizeof in }, &at) != NULL,
                 want < sizeof in);
        CHECK_EQ(at, want);
        hits += want < sizeof in ? 1 : 0;
        sl_name_search_clear(t);
    }
    CHECK(hits > 500 && hits < 3000);
    free(t);
}

#define VIEW(text)                                                                                 \
    {                                                                                              \
        (const uint8_t *)(text), sizeof(text) - 1                                                  \
    }

/* RELEASE-2. Persian, French and Georgian names, as cameras, editors and Windows write them. */
static void tells__are_found_however_they_are_written(void)
{
    static const struct {
        const char *word;
        struct sl_view in;
    } rows[] = {
        { "parvaneh", VIEW("by Parvaneh") },
        { "parvaneh", VIEW("PARVANEH'S EDIT") },
        { "Parvaneh", VIEW("/home/parvaneh/") },
        { "parvaneh", VIEW("xp\0a\0r\0v\0a\0n\0e\0h\0") },
        { "parvaneh", VIEW("\0P\0A\0R\0V\0A\0N\0E\0H") },
        { "ana maria", VIEW("by Ana Maria") },
        { "Ren\u00e9e Noir", VIEW("REN\u00c9E NOIR") },
        { "Ren\u00e9e Noir", VIEW("Rene\u0301e Noir") }, /* as a Mac calls a file */
        { "Ren\u00e9e Noir", VIEW("R\0e\0n\0\xe9\0e\0 \0N\0o\0i\0r\0") },
        { "\u06a9\u06cc\u0627\u0646", VIEW("\u0643\u064a\u0627\u0646") }, /* another keyboard */
        { "\u0643\u064a\u0627\u0646", VIEW("- \u06a9\u06cc\u0627\u0646") },
        { "\xe9"
          "douard",
          VIEW("by \xe9"
               "douard") }, /* no UTF-8 */
    };
    struct sl_name_search *t = malloc(sizeof *t);
    const struct sl_view other = VIEW("parvane, p a r v a n e h, PARVANE, Ren\u00e9 Noir");
    size_t at = 0;

    CHECK(t != NULL);
    sl_name_search_init(t);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        CHECK_EQ(sl_name_search_add(t, "", rows[i].word, NULL), SL_OK);
        CHECK(sl_name_search_find(t, rows[i].in, &at) != NULL);
        if (sl_name_search_find(t, rows[i].in, &at) == NULL)
            printf("# that was %zu\n", i);
        sl_name_search_clear(t);
    }
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        CHECK_EQ(sl_name_search_add(t, "", rows[i].word, NULL), SL_OK);
    CHECK(sl_name_search_find(t, other, &at) == NULL);
    sl_name_search_clear(t);
    free(t);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(tells__pass_over_short_words_and_doubles),
        CASE(tells__are_found_where_a_plain_search_finds_them),
        CASE(tells__are_found_however_they_are_written),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
