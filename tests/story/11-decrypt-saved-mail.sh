#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: `decrypt` reads an encrypted text that was saved or copied from a mail. Where
# it must refuse a changed age file, it says how to get the original back.
. "$SL_SOURCE/tests/story/tap.sh"
age-keygen -o key 2>/dev/null || no_story "age is not installed"

refused() { # NAME ADVICE: of the file `saved`
    that "decrypt__explains_$1_of_${bytes}_bytes" advises "$2"
}
advises() {
    rm -f out
    "$SAFELIGHT" decrypt -i key -o out saved 2>error
    is $? 4 && cat error && [ ! -e out ] && grep -qF -- "$1" error
}
decrypts() {
    "$SAFELIGHT" decrypt -i key saved >plain && head -c "$bytes" /dev/zero | cmp - plain
}
accepted() { that "decrypt__reads_$1_of_${bytes}_bytes" decrypts; }
has_several() {
    rm -f out
    "$SAFELIGHT" decrypt -i key -o out saved 2>error
    is $? 2 && cat error && [ ! -e out ] && grep -qF "save each as a separate file" error
}
headers() { printf 'From: ana@example.org\r\nContent-Transfer-Encoding: %s\r\n\r\n' "$1"; }
several() { that "decrypt__refuses_$1_of_${bytes}_bytes" has_several; }
mail_with() { # BODY ATTACHMENT
    printf 'Content-Type: multipart/mixed; boundary=part\n\n--part\n'
    headers 7bit && cat "$1"
    echo --part && headers base64 && base64 "$2" && echo --part--
}
echo other | age -a -r "$(age-keygen -y key)" >other

for bytes in 3000000 6; do
    head -c $bytes /dev/zero | "$SAFELIGHT" encrypt -a -r "$(age-keygen -y key)" >text
    sed '1d; $d' text | base64 -d >binary
    { echo Hello, && cat text && echo Ana; } >saved
    accepted a_greeting
    { echo '-----Original Message-----' && cat text; } >saved
    accepted a_forwarded_mail
    { cat text && printf '\n-- \nAna\n'; } >saved
    refused a_signature "END AGE, and cut away the rest"
    sed 's/^/> /' text >saved
    accepted quoting
    sed '3s/./!/; s/^/> /' text >saved
    refused quoted_damage "extra or missing"
    sed 's/$/ /' text >saved
    refused trailing_spaces "spaces around lines"
    sed G text >saved
    refused double_spacing "cut away empty lines"
    { printf '\357\273\277' && cat text; } >saved
    accepted a_byte_order_mark
    for encoding in UTF-16 UTF-16BE; do
        iconv -t $encoding text >saved
        accepted $encoding
    done
    { headers quoted-printable && python3 -m quopri text; } >saved
    accepted a_quoted_printable_mail
    { headers base64 && base64 text; } >saved
    accepted a_base64_mail
    mail_with other binary >saved
    several a_text_beside_an_attachment
    mail_with other text >saved
    several a_text_beside_an_armored_attachment
    sed 's/$/<br>/' text >saved
    refused html "markup"
    tar cf saved text
    refused an_archive "extract it"
    sed 1d text >saved
    accepted a_lost_first_line
    sed '3s/./!/' text >saved
    refused real_damage "damaged in line 3"
    mv saved damaged
    { echo Hello, && cat damaged; } >saved
    refused damage_after_a_greeting "extra or missing"
    { printf '\357\273\277' && cat damaged; } >saved
    refused damage_after_a_byte_order_mark "extra or missing"
    iconv -t UTF-16 damaged >saved
    refused damage_in_UTF-16 "extra or missing"
done

{ echo Hello, && cat text other; } >saved
several two_texts
for length in 165 166 167 168; do
    { echo Hello, && cat text && head -c $length other; } >saved
    several "a_second_text_cut_off_at_$length"
    mail_with text other | head -c -$length >saved
    several "a_mail_without_its_last_${length}_characters"
done
mail_with text binary >saved
accepted one_file_as_text_and_as_attachment
echo "I copied from BEGIN AGE ENCRYPTED FILE to END AGE ENCRYPTED FILE" >body
mail_with body text >saved
accepted an_attachment_after_a_mention_of_armor
sed 's/^/> /; 3q' text >body
mail_with body binary >saved
accepted an_attachment_after_its_shortened_quote
sed 4d text >body
mail_with body text >saved
accepted an_attachment_after_a_quote_with_a_gap
for prose in is_here is_there is_inside is_sent_now; do # each length modulo 4
    { sed 2q text | cut -c-52 && echo "... the whole file $prose"; } >body
    mail_with body binary >saved
    accepted "a_quote_cut_off_before_$prose"
done
for length in 48 52 56 60; do # "Ch" decodes to a newline
    { sed 2q text | cut -c-$length && echo "... Cheers, Ana"; } >body
    mail_with body binary >saved
    accepted "a_quote_cut_off_at_${length}_before_a_greeting"
done
sed 5p text >body
mail_with body binary >saved
accepted an_attachment_after_a_quote_with_a_repeated_line
mail_with body text >saved
refused different_copies "another may be intact"
head -c 190 binary >short
mail_with text short >saved
accepted a_text_beside_its_cut_off_attachment
sed 's/^/Ana> /' other >body
mail_with body binary >saved
several a_text_quoted_with_a_name_beside_an_attachment
sed 's/$/\\par/' other >rich
mail_with text rich >saved
several a_second_text_in_rich_text
sed 3q other >body
mail_with body binary >saved
several a_cut_off_text_beside_an_attachment
tar cf archive other binary
mail_with /dev/null archive >saved
refused an_attached_archive "extract it"
mail_with other archive >saved
several a_text_beside_an_archive
code=$(printf 'age-encryption.org/v1\n%050d' 0 | base64)
echo "<script>start('$code', 'END AGE ENCRYPTED FILE')</script>" >page
mail_with page binary >saved
accepted an_attachment_beside_a_page
mail_with page binary >forwarded
mail_with /dev/null forwarded >saved
accepted a_forwarded_mail_with_a_page
cat page other >body
mail_with body binary >saved
several a_text_in_a_page_beside_an_attachment
the_end
