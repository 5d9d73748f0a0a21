/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The panel, drawn by a terminal of a few lines: what stands on its screen afterwards. And lines,
 * whose columns are counted as a terminal shows them.
 */
#include "cli/progress_panel.h"

#include <locale.h>

#include "base/own.h"
#include "check.h"

#define SECOND UINT64_C(1000000000)
#define ROWS   60u
#define WIDTH  300u

/* ---- a terminal that knows what the panel may send, and nothing else ---- */

static struct {
    char at[ROWS][WIDTH + 1];
    unsigned y, x, lines; /* lines: the lowest that was written to, and one */
} screen;

static void put_char(char c)
{
    CHECK(screen.x < WIDTH && screen.y < ROWS);
    if (screen.x >= WIDTH || screen.y >= ROWS)
        return;
    screen.at[screen.y][screen.x++] = c;
    if (screen.lines <= screen.y)
        screen.lines = screen.y + 1;
}

static const char *obey(const char *at)
{
    unsigned n = 1;
    int len = 0;

    if (strncmp(at, "\033[?7l", 5) == 0 || strncmp(at, "\033[?7h", 5) == 0)
        return at + 5;
    if (strncmp(at, "\033[K", 3) == 0 || strncmp(at, "\033[J", 3) == 0) {
        memset(screen.at[screen.y] + screen.x, 0, WIDTH - screen.x);
        for (unsigned i = screen.y + 1; at[2] == 'J' && i < ROWS; i++)
            memset(screen.at[i], 0, WIDTH);
        if (at[2] == 'J')
            screen.lines = screen.y + 1;
        return at + 3;
    }
    CHECK(sscanf(at, "\033[%uA%n", &n, &len) == 1 && len > 0 && n <= screen.y);
    screen.y -= n <= screen.y ? n : screen.y;
    return at + (len > 0 ? len : 1);
}

static void show(const struct sl_buf *text)
{
    SL_AUTO_CLEAR(buf) copy = sl_buf_upto(SL_CLI_PANEL_BYTES + 1);

    CHECK_EQ(sl_buf_put(&copy, sl_buf_view(text), NULL), SL_OK);
    CHECK_EQ(sl_buf_put(&copy, (struct sl_view){ (const uint8_t *)"", 1 }, NULL), SL_OK);
    for (const char *at = (const char *)copy.at; *at != '\0';) {
        if (*at == '\033') {
            at = obey(at);
            continue;
        }
        if (*at == '\r')
            screen.x = 0;
        else if (*at == '\n')
            screen.y++;
        else
            put_char(*at);
        at++;
    }
}

/* ---- what is shown ---- */

static struct sl_progress_keeper keepers[32];
static char names[32][65];

static struct sl_progress at_work(unsigned count)
{
    for (unsigned i = 0; i < count; i++) {
        (void)snprintf(names[i], sizeof names[i], "keeper-%u", i);
        keepers[i] = (struct sl_progress_keeper){ names[i], 50, 100, 0, false, false };
    }
    return (struct sl_progress){ .task = "offload",
                                 .roll = "A001",
                                 .done_bytes = 50,
                                 .all_bytes = 100,
                                 .done_files = 3,
                                 .all_files = 9,
                                 .read_bytes = 70,
                                 .checked_bytes = 60,
                                 .held_bytes = 50,
                                 .keeper_count = count,
                                 .keepers = keepers };
}

static void draw(const struct sl_progress *p, unsigned columns, unsigned rows)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_CLI_PANEL_BYTES);
    struct sl_cli_bar b = { 0 };

    CHECK(sl_cli_bar_update_if_redraw_due(&b, p, SECOND, 100));
    CHECK_EQ(sl_cli_panel_render(&b, p, SECOND, columns, rows, &text, NULL), SL_OK);
    show(&text);
    CHECK_EQ(screen.y, 0); /* the cursor rests where the panel begins */
    CHECK_EQ(screen.x, 0);
}

static bool shows(const char *text)
{
    for (unsigned i = 0; i < ROWS; i++)
        if (strstr(screen.at[i], text) != NULL)
            return true;
    return false;
}

static void panel__shows_the_card_its_stages_and_each_keeper(void)
{
    struct sl_progress p = at_work(3);

    memset(&screen, 0, sizeof screen);
    keepers[1].done_bytes = 10;
    keepers[1].waiting_bytes = 4000000;
    keepers[1].unreachable = true;
    keepers[2].unverified = true;
    draw(&p, 80, 24);
    CHECK(strcmp(screen.at[0], "offload A001 [##########..........]  50%  50 B of 100 B") == 0);
    CHECK(strcmp(screen.at[1], "  files 3 of 9") == 0);
    CHECK(strcmp(screen.at[2], "  read             70 B        0 B/s") == 0);
    CHECK(strcmp(screen.at[5], "  keeper-0         [##########--........]  50%") == 0);
    CHECK(strcmp(screen.at[6],
                 "  keeper-1         [##----------........]  10%  unreachable  4.0 MB waiting") ==
          0);
    CHECK(strcmp(screen.at[7], "  keeper-2         [##########--........]  50%  unverified") == 0);
    CHECK_EQ(screen.lines, 8);
}

static void panel__shows_how_fast_each_stage_is(void)
{
    struct sl_progress p = at_work(1), later = p;
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_CLI_PANEL_BYTES);
    struct sl_cli_bar b = { 0 };

    memset(&screen, 0, sizeof screen);
    (void)sl_cli_bar_update_if_redraw_due(&b, &p, SECOND, 100);
    later.read_bytes += 2000000;
    later.checked_bytes += 1000000;
    CHECK(sl_cli_bar_update_if_redraw_due(&b, &later, 2 * SECOND, 100));
    CHECK_EQ(sl_cli_panel_render(&b, &later, 2 * SECOND, 80, 24, &text, NULL), SL_OK);
    show(&text);
    CHECK(strstr(screen.at[2], "  2.0 MB/s") != NULL);
    CHECK(strstr(screen.at[3], "  1.0 MB/s") != NULL);
}

static void panel__is_never_higher_or_wider_than_its_terminal(void)
{
    static const unsigned counts[] = { 0, 1, 5, 32 };

    for (unsigned c = 0; c < 4; c++)
        for (unsigned columns = 1; columns < 130; columns += 3)
            for (unsigned rows = 1; rows < 45; rows++) {
                struct sl_progress p = at_work(counts[c]);
                memset(&screen, 0, sizeof screen);
                draw(&p, columns, rows);
                CHECK(screen.lines < rows || screen.lines <= 1);
                for (unsigned i = 0; i < screen.lines; i++)
                    CHECK(strlen(screen.at[i]) < columns || strlen(screen.at[i]) <= 1);
            }
}

static void panel__without_room_for_all_shows_who_is_behind(void)
{
    struct sl_progress p = at_work(32);

    memset(&screen, 0, sizeof screen);
    keepers[30].unreachable = true;
    keepers[17].waiting_bytes = 9;
    draw(&p, 80, 10);
    CHECK(shows("keeper-30") && shows("keeper-17") && shows("keeper-0"));
    CHECK(shows("and 29 more keepers, which have received"));
}

static void panel__is_one_line_where_the_terminal_is_low_or_narrow(void)
{
    struct sl_progress p = at_work(5);

    memset(&screen, 0, sizeof screen);
    draw(&p, 80, SL_CLI_PANEL_ROWS_MIN - 1);
    CHECK_EQ(screen.lines, 1);
    memset(&screen, 0, sizeof screen);
    draw(&p, SL_CLI_PANEL_COLUMNS_MIN - 1, 24);
    CHECK_EQ(screen.lines, 1);
    memset(&screen, 0, sizeof screen);
    draw(&p, SL_CLI_PANEL_COLUMNS_MIN, 24);
    CHECK_EQ(screen.lines, 10);
}

static void panel__leaves_nothing_of_the_one_before(void)
{
    struct sl_progress p = at_work(9);

    memset(&screen, 0, sizeof screen);
    draw(&p, 100, 24);
    p = at_work(1);
    draw(&p, 60, 24);
    CHECK_EQ(screen.lines, 6);
    CHECK(!shows("keeper-1"));
    show(&(struct sl_buf){ .at = (uint8_t *)(uintptr_t)SL_CLI_PANEL_ERASE,
                           .len = sizeof SL_CLI_PANEL_ERASE - 1 });
    CHECK(!shows("o") && !shows("["));
}

/* ---- lines ---- */

static void line__counts_columns_as_a_terminal_does(void)
{
    if (setlocale(LC_CTYPE, "C.UTF-8") == NULL) {
        check_skip("no C.UTF-8 on this machine");
        return;
    }
    CHECK_EQ(sl_cli_line_text_width("attic"), 5);
    CHECK_EQ(sl_cli_line_text_width("نما"), 3);
    CHECK_EQ(sl_cli_line_text_width("フィルム"), 8);
    CHECK_EQ(sl_cli_line_text_width("e\u0301"), 1); /* a letter and the mark above it */
}

static void line__gives_a_name_of_any_bytes_its_columns(void)
{
    static const struct {
        const char *name, *want;
    } row[] = {
        { "lab", "lab     |" },          { "a-very-long-alias", "a-very-~|" },
        { "exactly8", "exactly8|" },     { "\033[2J", "\\x1b[2J |" },
        { "フィルム保管", "フィル~ |" }, { "\xff", "\\xff    |" },
    };

    (void)setlocale(LC_CTYPE, "C.UTF-8");
    for (size_t i = 0; i < sizeof row / sizeof *row; i++) {
        struct sl_cli_line l = { .columns = 9 };
        CHECK(sl_cli_line_append_fixed_width(&l, row[i].name, 8) && sl_cli_line_append(&l, "|"));
        CHECK(strcmp(l.text, row[i].want) == 0);
        if (strcmp(l.text, row[i].want) != 0)
            printf("# '%s' is shown as '%s'\n", row[i].name, l.text);
    }
}

static void line__leaves_away_whole_what_does_not_fit(void)
{
    struct sl_cli_line l = { .columns = 6 };

    CHECK(sl_cli_line_append(&l, "1234"));
    CHECK(!sl_cli_line_append(&l, "567"));
    CHECK(sl_cli_line_append(&l, "56"));
    CHECK(strcmp(l.text, "123456") == 0);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(panel__shows_the_card_its_stages_and_each_keeper),
        CASE(panel__shows_how_fast_each_stage_is),
        CASE(panel__is_never_higher_or_wider_than_its_terminal),
        CASE(panel__without_room_for_all_shows_who_is_behind),
        CASE(panel__is_one_line_where_the_terminal_is_low_or_narrow),
        CASE(panel__leaves_nothing_of_the_one_before),
        CASE(line__counts_columns_as_a_terminal_does),
        CASE(line__gives_a_name_of_any_bytes_its_columns),
        CASE(line__leaves_away_whole_what_does_not_fit),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
