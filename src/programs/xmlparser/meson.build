# SPDX-License-Identifier: GPL-3.0-or-later
sources = files('requests.c')
helper_programs += { 'safelight-xml': module }
