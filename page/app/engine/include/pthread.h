/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Gives pipeline/threads.c the cooperative threads of page/app/engine/threads.c. The C library has
 * functions of these names that do nothing, so ours have other names.
 */
#pragma once

#define pthread_attr_destroy      page_attr_destroy
#define pthread_attr_init         page_attr_init
#define pthread_attr_setstacksize page_attr_setstacksize
#define pthread_cond_broadcast    page_cond_broadcast
#define pthread_cond_destroy      page_cond_destroy
#define pthread_cond_init         page_cond_init
#define pthread_cond_signal       page_cond_signal
#define pthread_cond_timedwait    page_cond_timedwait
#define pthread_cond_wait         page_cond_wait
#define pthread_condattr_destroy  page_condattr_destroy
#define pthread_condattr_init     page_condattr_init
#define pthread_condattr_setclock page_condattr_setclock
#define pthread_create            page_thread_create
#define pthread_getschedparam     page_getschedparam
#define pthread_join              page_thread_join
#define pthread_mutex_destroy     page_mutex_destroy
#define pthread_mutex_init        page_mutex_init
#define pthread_mutex_lock        page_mutex_lock
#define pthread_mutex_unlock      page_mutex_unlock
#define pthread_setschedparam     page_setschedparam

#include_next <pthread.h>
