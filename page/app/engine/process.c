/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Makes a web worker behave like a process: starts main(), and delivers a click on the Stop button
 * as SIGINT (Ctrl-C).
 */
#include <errno.h>
#include <jansson.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "host.h"

int main(int argc, char **argv);

/* Runs main(). `arguments` holds `count` NUL-terminated strings, one after the other. */
EXPORT(page_main) int page_main(char *arguments, int count)
{
    char **argv = calloc((size_t)count + 1, sizeof *argv);
    size_t seed = 0;

    if (argv == NULL)
        host_crash("out of memory");
    for (int i = 0; i < count; i++, arguments += strlen(arguments) + 1)
        argv[i] = arguments;
    /* The JSON library, jansson, cannot find random bytes for its hash seed in a browser. */
    host_random(&seed, sizeof seed);
    json_object_seed(seed);
    const int status = main(count, argv);
    free(argv);
    return status;
}

/* ---- SIGINT is the only signal that ever arrives ---- */

static void (*volatile sigint_handler)(int);

void (*signal(int number, void (*handler)(int)))(int)
{
    void (*old_handler)(int) = number == SIGINT ? sigint_handler : SIG_DFL;

    if (number == SIGINT)
        sigint_handler = handler;
    return old_handler;
}

int sigaction(int number, const struct sigaction *action, struct sigaction *old)
{
    if (old != NULL)
        *old = (struct sigaction){ .sa_handler = number == SIGINT ? sigint_handler : SIG_DFL };
    if (action != NULL)
        (void)signal(number, action->sa_handler);
    return 0;
}

/* The command raises a signal only to end or suspend itself. */
int raise(int)
{
    host_crash("the command raised a signal");
}

/* Delivers SIGINT, in a thread of its own. If the user clicks Stop before the command has installed
 * a handler, this waits for the handler. */
EXPORT(page_interrupt) void page_interrupt(void)
{
    while (sigint_handler == SIG_DFL)
        (void)page_call(CALL_SLEEP, 0, 0, 0, 0, 10);
    sigint_handler(SIGINT);
}
