/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What stands last when signals end the program. A child of this test is the program.
 */
#include "cli/signals.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include "check.h"
#include "cli/output.h"

static void fill_standard_error(void)
{
    (void)fcntl(2, F_SETFL, O_NONBLOCK);
    while (write(2, "x", 1) == 1)
        continue;
    (void)fcntl(2, F_SETFL, 0);
}

_Noreturn static void be_stopped_twice(int number, bool unread)
{
    struct sl_verdict_line cards = { 0 };
    struct sl_cli_out o;
    struct sl *sl = NULL;

    (void)signal(number, SIG_DFL); /* also under nohup */
    if (sl_start(&(struct sl_callbacks){ 0 }, &sl, NULL) != SL_OK)
        _exit(1);
    sl_cli_out_init(&o, sl_os_real(), false);
    sl_cli_signals_install(sl, sl_os_real());
    sl_verdict_line_add_card(&cards, "A001", false);
    sl_cli_set_verdict_line(&o, &cards);
    (void)raise(number);
    sl_cli_warn(&o, NULL, "a warning that was under way");
    if (unread)
        fill_standard_error();
    (void)raise(number);
    _exit(0);
}

/* How it ended; `said` is read only then. */
static int stopped_twice(int number, bool unread, char *said, size_t room)
{
    int ends[2], status = 0;

    if (pipe(ends) != 0)
        return 0;
    pid_t child = fork();
    if (child == 0 && dup2(ends[1], 2) == 2)
        be_stopped_twice(number, unread);
    (void)close(ends[1]);
    (void)waitpid(child, &status, 0);
    ssize_t len = read(ends[0], said, room - 1);
    said[len > 0 ? len : 0] = '\0';
    (void)close(ends[0]);
    return status;
}

static void second_signal__leaves_the_order_last_also_behind_a_warning(void)
{
    static const int numbers[] = { SIGINT, SIGTERM, SIGHUP };
    char said[1024];

    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
        int status = stopped_twice(numbers[i], false, said, sizeof said);
        CHECK(WIFSIGNALED(status) && WTERMSIG(status) == numbers[i]);
        CHECK(strcmp(said, "safelight: stopping; interrupt again to quit at once\n"
                           "do not format: A001\n"
                           "safelight: a warning that was under way\n"
                           "do not format: A001\n") == 0);
    }
}

static void second_signal__waits_for_no_reader(void)
{
    char said[1024];
    int status = stopped_twice(SIGINT, true, said, sizeof said);

    CHECK(WIFSIGNALED(status) && WTERMSIG(status) == SIGINT);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(second_signal__leaves_the_order_last_also_behind_a_warning),
        CASE(second_signal__waits_for_no_reader),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
