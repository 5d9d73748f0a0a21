/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Pages that went out: the same one comes back for the same voice, to its person and to nobody
 * else.
 */
#include "home/issued_pages.h"

#include <dirent.h>

#include "fake/quorum_vault.h"
#include "home/fixture.h"

static struct sl_view text_view(const char *text)
{
    return (struct sl_view){ (const uint8_t *)text, strlen(text) };
}

static sl_rc find(struct sl_age_identity *person, const char *voice, struct sl_buf *ret)
{
    ret->len = 0;
    return sl_issued_page_load(home, person, text_view(voice), ret, NULL);
}

static void handed__gives_back_the_page_of_each_voice(void)
{
    SL_AUTO_CLEAR(buf) got = sl_buf_upto(SL_ISSUED_PAGE_BYTES_MAX);
    SL_AUTO_CLEAR(buf) big = sl_buf_upto(SL_ISSUED_PAGE_BYTES_MAX);
    static const uint8_t piece[1 << 16] = { 'x' };

    while (big.len < SL_ISSUED_PAGE_BYTES_MAX)
        CHECK_EQ(sl_buf_put(&big, (struct sl_view){ piece, sizeof piece }, NULL), SL_OK);
    CHECK_EQ(find(vault->person, "makers", &got), SL_E_MISSING);
    CHECK_EQ(sl_issued_page_store(home, vault->person, text_view("makers"), text_view("<p>"), NULL),
             SL_OK);
    CHECK_EQ(sl_issued_page_store(home, vault->person, text_view("mine"), sl_buf_view(&big), NULL),
             SL_OK);
    CHECK(find(vault->person, "makers", &got) == SL_OK && got.len == 3 &&
          memcmp(got.at, "<p>", 3) == 0);
    CHECK(find(vault->person, "mine", &got) == SL_OK && got.len == big.len &&
          memcmp(got.at, big.at, big.len) == 0);
    CHECK_EQ(find(vault->person, "another", &got), SL_E_MISSING);
}

/* Cut every page that is kept; how many there are. */
static unsigned damage(void)
{
    DIR *pages = opendir(folder_path(dir, "pages"));
    unsigned count = 0;
    char path[320];

    for (struct dirent *e = pages != NULL ? readdir(pages) : NULL; e != NULL; e = readdir(pages)) {
        if (e->d_name[0] == '.')
            continue;
        (void)snprintf(path, sizeof path, "pages/%s", e->d_name);
        CHECK_EQ(truncate(folder_path(dir, path), 250), 0);
        count++;
    }
    if (pages != NULL)
        (void)closedir(pages);
    return count;
}

static void handed__is_nobodys_but_its_persons_and_damage_is_said(void)
{
    SL_AUTO_FREE(vault) *other = fake_vault("/d", 3, 2);
    SL_AUTO_CLEAR(buf) got = sl_buf_upto(SL_ISSUED_PAGE_BYTES_MAX);

    fake_quorum(other, SL_ROLE_MEMBER);
    CHECK_EQ(sl_issued_page_store(home, vault->person, text_view("v"), text_view("a page"), NULL),
             SL_OK);
    CHECK_EQ(find(other->person, "v", &got), SL_E_MISSING); /* not even its name tells */
    CHECK(damage() > 0);
    CHECK_EQ(find(vault->person, "v", &got), SL_E_BROKEN);
    CHECK_EQ(got.len, 0);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(handed__gives_back_the_page_of_each_voice),
        CASE(handed__is_nobodys_but_its_persons_and_damage_is_said),
    };

    vault = fake_vault("/d", 3, 2);
    fake_quorum(vault, SL_ROLE_ADMIN);
    return home_run(folder_fast_parent(), cases, sizeof cases / sizeof *cases);
}
