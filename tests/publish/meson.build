# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['release_folder', 'release_location_search', 'release_name_search']
long_tests = ['release_altered'] # ssh-keygen, some 250 times
fuzzers = ['location']
