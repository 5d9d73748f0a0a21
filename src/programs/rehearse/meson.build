sources = files('acts.c', 'card_copy.c', 'facts.c', 'false_answer.c', 'founding.c',
  'keys.c', 'opening.c', 'place.c', 'raid.c', 'raids.c', 'release.c', 'rehearse.c', 'sample.c',
  'table.c', 'tree.c')
