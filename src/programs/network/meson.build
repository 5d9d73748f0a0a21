# SPDX-License-Identifier: GPL-3.0-or-later
helper_programs += {'safelight-net': 'network'}
sources = files('root_certificates.c')
