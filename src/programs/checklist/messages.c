/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The texts of the messages, in each language. They are not in po/, because they are in the
 * recipient's language, whatever the user's is. Mail may be read on the way, so they contain no
 * name and no verification code. The Persian, Arabic and French texts are model-translated.
 */
#include "checklist/messages.h"

/* clang-format off */
static const char *const TEXTS[][SL_CHECKLIST_LANGUAGES] = {
    [SL_MESSAGE_ASK_TRUSTEE] = {
        [SL_CHECKLIST_EN] =
            "Will you be one of my trustees? Save the attached page, and open it in a browser "
            "on a computer. Click “First time: make my contact file”, and send me the contact "
            "file. Keep the key file and the passphrase to yourself. We will need one short "
            "call later.",
        [SL_CHECKLIST_FA] =
            "امانت‌دار من می‌شوید؟ صفحهٔ پیوست را ذخیره کنید و روی کامپیوتر در مرورگر باز "
            "کنید. «بار اول: ساختن فایل تماس من» را بزنید و فایل تماس را برایم بفرستید. فایل "
            "کلید و گذرواژه را به هیچ‌کس ندهید. بعداً یک تماس کوتاه لازم داریم.",
        [SL_CHECKLIST_AR] =
            "هل تقبل أن تكون من أمنائي؟ احفظ الصفحة المرفقة وافتحها في متصفح على حاسوب. اضغط "
            "«أول مرة: إنشاء ملف جهة الاتصال الخاص بي» وأرسل إليّ ملف جهة الاتصال. لا تعط "
            "أحدًا ملف المفتاح ولا عبارة المرور. سنحتاج لاحقًا إلى مكالمة قصيرة واحدة.",
        [SL_CHECKLIST_FR] =
            "Acceptez-vous d'être l'une de mes personnes de confiance ? Enregistrez la page "
            "jointe et ouvrez-la dans un navigateur, sur un ordinateur. Cliquez sur « La "
            "première fois : créer mon fichier de contact » et envoyez-moi le fichier de "
            "contact. Gardez pour vous le fichier de clé et la phrase de passe. Il faudra un "
            "bref appel plus tard.",
    },
    [SL_MESSAGE_ASK_EDITOR] = {
        [SL_CHECKLIST_EN] =
            "To give you access, I need your contact file. Call me before you open the attached "
            "page, so that we can compare its SHA-256. Have a USB stick ready. Then open the page "
            "in Chrome or Edge. Under “Somebody asked me to help”, click “First time: make my "
            "contact file”, and send me that file. We will need another short call later.",
        [SL_CHECKLIST_FA] =
            "برای دادن دسترسی، فایل تماس شما را لازم دارم. پیش از باز کردن صفحهٔ پیوست به من زنگ "
            "بزنید تا SHA-256 آن را مقایسه کنیم. یک فلش آماده کنید. سپس "
            "صفحه را در Chrome یا Edge باز کنید. در «کسی از من کمک خواسته»، «بار "
            "اول: ساختن فایل تماس من» را بزنید و آن فایل را برایم بفرستید. بعداً یک تماس "
            "کوتاه دیگر لازم داریم.",
        [SL_CHECKLIST_AR] =
            "لأمنحك الوصول أحتاج إلى ملف جهة الاتصال الخاص بك. اتصل بي قبل أن تفتح الصفحة "
            "المرفقة، لنقارن بصمتها SHA-256. جهّز ذاكرة USB. ثم افتح "
            "الصفحة في Chrome أو Edge. في «طلب مني أحدهم المساعدة» اضغط "
            "«أول مرة: إنشاء ملف جهة الاتصال الخاص بي» وأرسل إليّ ذلك الملف. سنحتاج لاحقًا "
            "إلى مكالمة قصيرة أخرى.",
        [SL_CHECKLIST_FR] =
            "Pour vous donner accès, il me faut votre fichier de contact. Appelez-moi avant "
            "d'ouvrir la page jointe, pour que nous comparions son SHA-256. Préparez une clé "
            "USB. Ouvrez ensuite la page dans Chrome ou Edge. Sous « On m'a demandé "
            "de l'aide », cliquez sur « La première fois : créer mon fichier "
            "de contact » et envoyez-moi ce fichier. Il faudra un autre bref appel plus tard.",
    },
    [SL_MESSAGE_ASK_KEEPER] = {
        [SL_CHECKLIST_EN] =
            "Could you store encrypted data for me on your Safelight server? You will not be "
            "able to read it. Please make a new invitation with `safelight keep invite`. It "
            "contains passwords, so send it only through an encrypted messenger.",
        [SL_CHECKLIST_FA] =
            "می‌توانید داده‌های رمزگذاری‌شدهٔ مرا روی سرور Safelight خود نگه دارید؟ شما "
            "نمی‌توانید آن‌ها را بخوانید. لطفاً با `safelight keep invite` یک دعوت‌نامهٔ تازه "
            "بسازید. رمز ورود در آن هست، پس فقط با پیام‌رسان رمزگذاری‌شده بفرستید.",
        [SL_CHECKLIST_AR] =
            "هل يمكنك حفظ بيانات مشفّرة لي على خادم Safelight عندك؟ لن تستطيع قراءتها. أنشئ "
            "من فضلك دعوة جديدة بالأمر `safelight keep invite`. فيها كلمات مرور، فلا ترسلها "
            "إلا عبر تطبيق مراسلة مشفّر.",
        [SL_CHECKLIST_FR] =
            "Pouvez-vous stocker pour moi des données chiffrées sur votre serveur Safelight ? "
            "Vous ne pourrez pas les lire. Créez une nouvelle invitation avec `safelight keep "
            "invite`. Elle contient des mots de passe : envoyez-la seulement par une "
            "messagerie chiffrée.",
    },
    [SL_MESSAGE_NEW_KEY] = {
        [SL_CHECKLIST_EN] =
            "I cannot use your earlier key. Please make a new one, and send the new contact "
            "file by another route than last time.",
        [SL_CHECKLIST_FA] =
            "کلید قبلی شما را نمی‌توانم به کار ببرم. لطفاً کلید تازه‌ای بسازید و فایل تماس "
            "تازه را از راهی غیر از دفعهٔ قبل بفرستید.",
        [SL_CHECKLIST_AR] =
            "لا أستطيع استعمال مفتاحك السابق. أنشئ مفتاحًا جديدًا من فضلك، وأرسل ملف جهة "
            "الاتصال الجديد بطريق غير طريق المرة السابقة.",
        [SL_CHECKLIST_FR] =
            "Je ne peux pas utiliser votre ancienne clé. Créez-en une nouvelle et envoyez le "
            "nouveau fichier de contact par un autre moyen que la dernière fois.",
    },
    [SL_MESSAGE_REPLACES] = {
        [SL_CHECKLIST_EN] =
            "I had to start again with new keys. Use this file instead of the one that I may "
            "have sent before. Do not delete your older key files.",
        [SL_CHECKLIST_FA] =
            "مجبور شدم با کلیدهای تازه از نو شروع کنم. اگر قبلاً فایلی فرستاده‌ام، به جای آن "
            "از این فایل استفاده کنید. فایل‌های کلید قبلی خود را پاک نکنید.",
        [SL_CHECKLIST_AR] =
            "اضطررت إلى البدء من جديد بمفاتيح جديدة. استعمل هذا الملف بدل الذي ربما أرسلته من "
            "قبل. لا تحذف ملفات مفاتيحك السابقة.",
        [SL_CHECKLIST_FR] =
            "J'ai dû recommencer avec de nouvelles clés. Utilisez ce fichier à la place de "
            "celui que j'ai pu vous envoyer. Ne supprimez pas vos anciens fichiers de clé.",
    },
    [SL_MESSAGE_INVITE_TRUSTEE] = {
        [SL_CHECKLIST_EN] =
            "Your invitation is attached. Open the same page as before, and open the attached "
            "file in it. When it shows six numbers, call me on the number that you already "
            "have. Afterwards, send me the reply file that the page makes, and delete this "
            "message.",
        [SL_CHECKLIST_FA] =
            "دعوت‌نامهٔ شما پیوست است. همان صفحهٔ قبلی را باز کنید و فایل پیوست را در آن "
            "انتخاب کنید. وقتی شش عدد نشان داد، با شماره‌ای که از قبل دارید به من زنگ بزنید. بعد "
            "فایل جوابی را که صفحه می‌سازد برایم بفرستید و این پیام را پاک کنید.",
        [SL_CHECKLIST_AR] =
            "دعوتك مرفقة. افتح الصفحة السابقة نفسها وافتح فيها المرفق. حين تعرض ستة أعداد، "
            "اتصل بي على الرقم الذي عندك من قبل. بعد ذلك أرسل إليّ ملف الرد الذي تنشئه الصفحة "
            "واحذف هذه الرسالة.",
        [SL_CHECKLIST_FR] =
            "Votre invitation est jointe. Ouvrez la même page qu'avant et choisissez-y "
            "le fichier joint. Quand elle affiche six nombres, appelez-moi au numéro "
            "que vous avez déjà. Ensuite, envoyez-moi le fichier de réponse créé par la page "
            "et supprimez ce message.",
    },
    [SL_MESSAGE_WITH_REQUEST] = {
        [SL_CHECKLIST_EN] =
            "The file also has a first request for access. Stay on the call, and we will "
            "compare its numbers too. You decide for yourself how to answer.",
        [SL_CHECKLIST_FA] =
            "اولین درخواست دسترسی هم در این فایل هست. تماس را قطع نکنید تا عددهای آن را هم "
            "مقایسه کنیم. جواب را خودتان تصمیم می‌گیرید.",
        [SL_CHECKLIST_AR] =
            "في الملف أيضًا أول طلب للوصول. ابق على الخط لنقارن أعداده كذلك. أنت وحدك تقرر "
            "الجواب.",
        [SL_CHECKLIST_FR] =
            "Le fichier contient aussi une première demande d'accès. Restez en ligne : nous "
            "comparerons aussi ses nombres. Vous décidez vous-même de la réponse.",
    },
    [SL_MESSAGE_INVITE_EDITOR] = {
        [SL_CHECKLIST_EN] =
            "Your invitation is attached. Plug in the USB stick with your key, open "
            "Safelight, and drop the file on it. When it shows six numbers, call me on the "
            "number that you already have.",
        [SL_CHECKLIST_FA] =
            "دعوت‌نامهٔ شما پیوست است. فلشِ کلیدتان را وصل کنید، Safelight را باز کنید و فایل "
            "را روی آن رها کنید. وقتی شش عدد نشان داد، با شماره‌ای که از قبل دارید به من زنگ "
            "بزنید.",
        [SL_CHECKLIST_AR] =
            "دعوتك مرفقة. صِل ذاكرة USB التي فيها مفتاحك، وافتح Safelight، وأفلت الملف عليه. "
            "حين يعرض ستة أعداد، اتصل بي على الرقم الذي عندك من قبل.",
        [SL_CHECKLIST_FR] =
            "Votre invitation est jointe. Branchez la clé USB qui contient votre clé, ouvrez "
            "Safelight et déposez-y le fichier. Quand six nombres s'affichent, appelez-moi au "
            "numéro que vous avez déjà.",
    },
    [SL_MESSAGE_RETURN_REQUEST] = {
        [SL_CHECKLIST_EN] =
            "Safelight then offers to ask the trustees for access. Send me that request file, "
            "and I will pass it on.",
        [SL_CHECKLIST_FA] =
            "بعد Safelight پیشنهاد می‌کند از امانت‌دارها دسترسی بخواهید. آن فایل درخواست را "
            "برایم بفرستید تا به آن‌ها برسانم.",
        [SL_CHECKLIST_AR] =
            "بعد ذلك يعرض Safelight أن تطلب الوصول من الأمناء. أرسل إليّ ملف الطلب وسأوصله "
            "إليهم.",
        [SL_CHECKLIST_FR] =
            "Safelight propose ensuite de demander l'accès aux personnes de confiance. "
            "Envoyez-moi ce fichier de demande : je le transmettrai.",
    },
    [SL_MESSAGE_REQUEST] = {
        [SL_CHECKLIST_EN] =
            "A request for access is attached. Open the same page as before, and open the "
            "file in it. Before you say yes, compare its six numbers on a call with me "
            "or with the person who asks. Then send me the answer file.",
        [SL_CHECKLIST_FA] =
            "یک درخواست دسترسی پیوست است. همان صفحهٔ قبلی را باز کنید و فایل پیوست را در آن "
            "انتخاب کنید. پیش از بله گفتن، شش عدد آن را در تماس با من یا با درخواست‌کننده "
            "مقایسه کنید. بعد فایل جواب را برایم بفرستید.",
        [SL_CHECKLIST_AR] =
            "مرفق طلب للوصول. افتح الصفحة السابقة نفسها وافتح فيها المرفق. قبل أن توافق، "
            "قارن أعداده الستة في مكالمة معي أو مع صاحب الطلب. ثم أرسل إليّ ملف الجواب.",
        [SL_CHECKLIST_FR] =
            "Une demande d'accès est jointe. Ouvrez la même page qu'avant et choisissez-y "
            "le fichier joint. Avant de dire oui, comparez ses six nombres au téléphone "
            "avec moi ou avec la personne qui demande. Envoyez-moi ensuite le fichier de "
            "réponse.",
    },
    [SL_MESSAGE_ANSWERS] = {
        [SL_CHECKLIST_EN] =
            "The trustees' answers are attached. Plug in the USB stick with your key, open "
            "Safelight, and drop the file on it. Only you can read the answers, so tell me if "
            "more approvals are needed.",
        [SL_CHECKLIST_FA] =
            "جواب‌های امانت‌دارها پیوست است. فلشِ کلیدتان را وصل کنید، Safelight را باز کنید "
            "و فایل را روی آن رها کنید. فقط شما می‌توانید جواب‌ها را بخوانید، پس اگر تأیید "
            "بیشتری لازم بود به من بگویید.",
        [SL_CHECKLIST_AR] =
            "أجوبة الأمناء مرفقة. صِل ذاكرة USB التي فيها مفتاحك، وافتح Safelight، وأفلت "
            "الملف عليه. أنت وحدك تستطيع قراءة الأجوبة، فأخبرني إن لزمت موافقات أخرى.",
        [SL_CHECKLIST_FR] =
            "Les réponses des personnes de confiance sont jointes. Branchez la clé USB qui "
            "contient votre clé, ouvrez Safelight et déposez-y le fichier. Personne d'autre "
            "ne peut lire ces réponses : dites-moi s'il manque des approbations.",
    },
    [SL_MESSAGE_KIT] = {
        [SL_CHECKLIST_EN] =
            "This is your kit for backing up cards. Put it on a USB stick, plug that in, and "
            "open Safelight. Call me for the passphrase: I will not send it in writing.",
        [SL_CHECKLIST_FA] =
            "این کیت شما برای پشتیبان گرفتن از کارت‌هاست. آن را روی یک فلش بگذارید، فلش را "
            "وصل کنید و Safelight را باز کنید. برای گذرواژه به من زنگ بزنید؛ آن را نوشته "
            "نمی‌فرستم.",
        [SL_CHECKLIST_AR] =
            "هذه عُدّتك لنسخ البطاقات. ضعها على ذاكرة USB وصِلها وافتح Safelight. اتصل بي "
            "لتأخذ عبارة المرور؛ لن أرسلها مكتوبة.",
        [SL_CHECKLIST_FR] =
            "Voici votre kit pour sauvegarder les cartes. Mettez-le sur une clé USB, "
            "branchez-la et ouvrez Safelight. Appelez-moi pour la phrase de passe : je ne "
            "l'enverrai pas par écrit.",
    },
    [SL_MESSAGE_HAS_KEY] = {
        [SL_CHECKLIST_EN] =
            "If you have Safelight and a key already, use those, and click “Save my contact "
            "file again”. We need no call for that.",
        [SL_CHECKLIST_FA] =
            "اگر از قبل Safelight و کلید دارید، از همان‌ها استفاده کنید و "
            "«ذخیرهٔ دوبارهٔ فایل تماس من» را بزنید. برای این کار لازم نیست زنگ بزنید.",
        [SL_CHECKLIST_AR] =
            "إن كان عندك Safelight ومفتاح من قبل فاستعملهما، واضغط "
            "«احفظ ملف جهة الاتصال الخاص بي مرة أخرى». لا نحتاج إلى مكالمة لذلك.",
        [SL_CHECKLIST_FR] =
            "Si vous avez déjà Safelight et une clé, utilisez-les et cliquez sur "
            "« Enregistrer de nouveau mon fichier de contact ». "
            "Aucun appel n'est nécessaire pour cela.",
    },
    [SL_MESSAGE_REHEARSAL] = {
        [SL_CHECKLIST_EN] =
            "This request is only a test. It asks for “rehearsal”, which is empty.",
        [SL_CHECKLIST_FA] =
            "این درخواست فقط یک آزمایش است. «rehearsal» را می‌خواهد که خالی است.",
        [SL_CHECKLIST_AR] =
            "هذا الطلب مجرد تجربة. فهو يطلب «rehearsal»، وهي فارغة.",
        [SL_CHECKLIST_FR] =
            "Cette demande n'est qu'un essai. Elle porte sur « rehearsal », qui est vide.",
    },
    [SL_MESSAGE_DEPOSIT_TRUSTEE] = {
        [SL_CHECKLIST_EN] =
            "Please save the attached file outside this mail or messenger, beside your key "
            "file. Do not open it. Keep it for years, and tell me when you have saved it.",
        [SL_CHECKLIST_FA] =
            "لطفاً فایل پیوست را بیرون از این ایمیل یا پیام‌رسان، کنار فایل کلیدتان ذخیره "
            "کنید. آن را باز نکنید. سال‌ها نگهش دارید و وقتی ذخیره کردید به من بگویید.",
        [SL_CHECKLIST_AR] =
            "احفظ الملف المرفق من فضلك خارج هذا البريد أو تطبيق المراسلة، بجانب ملف مفتاحك. "
            "لا تفتحه. احتفظ به سنوات، وأخبرني حين تحفظه.",
        [SL_CHECKLIST_FR] =
            "Merci d'enregistrer le fichier joint hors de cette messagerie, à côté de votre "
            "fichier de clé. Ne l'ouvrez pas. Gardez-le pendant des années, et prévenez-moi "
            "quand il est enregistré.",
    },
    [SL_MESSAGE_DEPOSIT_DEPUTY] = {
        [SL_CHECKLIST_EN] =
            "Plug in the USB stick with your key, open Safelight, and drop the attached "
            "file on it. When it shows six numbers, call me and read them out. Keep the "
            "file too.",
        [SL_CHECKLIST_FA] =
            "فلشِ کلیدتان را وصل کنید، Safelight را باز کنید و فایل پیوست را روی صفحهٔ آن "
            "رها کنید. وقتی شش عدد نشان داد، به من زنگ بزنید و آن‌ها را بخوانید. فایل را هم نگه "
            "دارید.",
        [SL_CHECKLIST_AR] =
            "صِل ذاكرة USB التي فيها مفتاحك، وافتح Safelight، وأفلت الملف المرفق عليه. حين "
            "يعرض ستة أعداد، اتصل بي واقرأها عليّ. واحتفظ بالملف أيضًا.",
        [SL_CHECKLIST_FR] =
            "Branchez la clé USB qui contient votre clé, ouvrez Safelight et déposez le "
            "fichier joint sur sa page. Quand six nombres s'affichent, appelez-moi et "
            "lisez-les. Gardez aussi le fichier.",
    },
};
/* clang-format on */

const char *sl_message_text(enum sl_message which, enum sl_checklist_language language)
{
    return TEXTS[which][language];
}
