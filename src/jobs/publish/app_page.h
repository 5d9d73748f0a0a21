/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The text of app.html, which tools/make_app_page.py embeds. It is empty if page/build has not run.
 * Only a program that calls sl_app_page_write() or sl_web_open() links it.
 */
#pragma once

extern const char sl_app_page_text[];
