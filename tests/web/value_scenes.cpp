// Scenes in which values enter and leave the pages as files and through the clipboard.
#include "tests/support/value_table.h"
#include "tests/web/scenes.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTemporaryDir>
#include <QTest>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

/// Every byte occurs, so it is not UTF-8.
QByteArray keystoreOf(qsizetype size)
{
    QByteArray bytes(size, '\0');
    for (qsizetype at = 0; at < size; ++at)
        bytes[at] = static_cast<char>(at * 7);
    return bytes;
}

void loadFile(Visitor &person, const QTemporaryDir &folder, const QString &name,
              const QByteArray &content)
{
    QFile file(folder.filePath(name));
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(content) == content.size());
    file.close();
    person.chooseFile(u"Load file…"_s, file.fileName());
}

/// The store of the bench takes only text, so the calls tell what a binary value has become.
void noteBodies(Visitor &person)
{
    person.browser.evaluate(uR"(
        const real = fetch;
        window.fetch = (url, options) => {
            if (options.body) window.sent = JSON.parse(options.body);
            return real(url, options);
        };)"_s);
}

QByteArray sentBytes(Visitor &person, const QString &member)
{
    return QByteArray::fromBase64(
        person.browser.evaluate(u"return window.sent?."_s + member).toString().toLatin1());
}

QByteArray contentOfDownload(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

void loadThroughALink(Visitor &person, WebFixture &fixture, const QTemporaryDir &folder)
{
    const Reply made = fixture.broker->post(
        u"/api/v1/requests"_s, u"developer"_s,
        R"({"target_provider_type":"kubernetes","target_secret_ref":"shop/tls","justification":"j",
            "key_values":{"P12":{"ask":{"link":true}}}})");
    const Reply link =
        fixture.broker->post(u"/api/v1/requests/%1/links"_s.arg(made.object()["id"_L1].toString()),
                             u"developer"_s, R"({"key_name":"P12"})");
    const QString url = link.object()["url"_L1].toString();
    person.open(QString(url).replace(u'#', u"%23"_s));
    person.see(u"Ask the sender to share a new link"_s);
    person.checkLayout(u"changed-link"_s);
    person.open(url);
    loadFile(person, folder, u"large.p12"_s, keystoreOf(47 * 1024 + 1));
    person.see(u"“large.p12” is larger than 47 KiB"_s);
    loadFile(person, folder, u"empty"_s, {});
    person.see(u"“empty” is empty."_s);
    loadFile(person, folder, u"shop.p12"_s, keystoreOf(47 * 1024));
    person.see(u"48,128 bytes"_s);
    person.checkLayout(u"file-by-link"_s);
    noteBodies(person);
    person.press(u"Send value"_s);
    person.see(u"Value sent"_s);
    QCOMPARE(sentBytes(person, u"value_b64"_s), keystoreOf(47 * 1024));
}

/// Begins with a login.
void sendValuesOfAnyKind(Visitor &person, WebFixture &fixture, const QTemporaryDir &folder)
{
    person.open(fixture.directUrl + u"/new?ref=shop/staging/any&provider=file&justification=j"_s);
    person.press(u"Paste .env…"_s);
    person.type(u"Lines"_s, u"PASTED=\"\""_s);
    person.press(u"Add keys"_s);
    QJsonObject expected{{u"PASTED"_s, u""_s}};
    for (const auto &[key, bytes, isText] : valueTable()) {
        if (!isText)
            continue;
        person.press(u"Add key"_s);
        person.type(u"Key"_s, key);
        loadFile(person, folder, key, bytes);
        person.see(u"From “%1”"_s.arg(key));
        expected.insert(key, QString::fromUtf8(bytes));
    }
    const int before = fixture.broker->count("access_requests");
    person.press(u"Create request"_s);
    person.see(u"You did not enter a value for “PASTED”, “EMPTY”."_s);
    person.checkLayout(u"empty-values"_s);
    person.press(u"Cancel"_s);
    person.press(u"Create request"_s);
    person.press(u"Write empty values"_s);
    person.see(u"BLANKS: starts or ends with a space"_s);
    person.press(u"Send anyway"_s);
    person.see(u"1 approval is needed."_s);
    QVERIFY(!QTest::currentTestFailed());
    QCOMPARE(fixture.broker->count("access_requests"), before + 1);
    fixture.broker->approve(
        person.browser.evaluate(u"return location.pathname.slice(-36)"_s).toString());
    person.see(u"An agent wrote 5 values."_s);
    QVERIFY(fixture.secret(u"shop/staging/any"_s) == expected);

    for (const auto &[key, bytes, isText] : valueTable()) {
        if (isText)
            continue;
        person.open(fixture.directUrl +
                    u"/new?ref=shop/any&provider=kubernetes&justification=j&key="_s + key);
        loadFile(person, folder, key, bytes);
        person.see(u"From “%1”"_s.arg(key));
        noteBodies(person);
        person.press(u"Create request"_s);
        person.see(u"Withdraw…"_s);
        QCOMPARE(sentBytes(person, u"key_values_b64?."_s + key), bytes);
    }
}

/// Reveals HOST, and leaves the reveal of NAME in doubt.
void revealDespiteRefusals(Visitor &person)
{
    person.browser.evaluate(uR"(
        const real = fetch;
        window.faults = ['First refusal.'];
        window.fetch = async (url, options) => {
            const fault = url.href.endsWith('/reveals') && window.faults.shift();
            if (!fault) return real(url, options);
            if (fault === 'lost') throw await real(url, options);
            return new Response(JSON.stringify({error: 'forbidden', detail: fault}),
                {status: 403, headers: {'Content-Type': 'application/problem+json'}});
        };)"_s);
    person.press(u"Reveal all"_s);
    person.see(u"First refusal."_s);
    person.expect(u"dispatchEvent(new Event('beforeunload', {cancelable: true}))"_s);
    person.press(u"Reveal HOST"_s);
    person.see(u"db:5432"_s);
    person.expect(u"all('.values pre').length === 1"_s);

    person.browser.evaluate(u"window.faults = ['lost', 'Second refusal.']"_s);
    person.press(u"Reveal NAME"_s);
    person.see(u"Second refusal."_s);
}

} // namespace

void loadFiles(Visitor &person, WebFixture &fixture, const Visit &visit)
{
    const QTemporaryDir folder;
    const QByteArray certificate = "\xef\xbb\xbf-----BEGIN-----\r\nabc\r\n";
    visit(u"developer"_s, u"/new?ref=shop/staging/tls&provider=file&key=CERT&justification=j"_s);
    loadFile(person, folder, u"huge"_s, keystoreOf(1024 * 1024 + 1));
    person.see(u"“huge” is larger than 1 MiB."_s);
    person.press(u"Create request"_s);
    person.see(u"The key “CERT” has no value."_s);
    loadFile(person, folder, u"shop.jks"_s, keystoreOf(1024 * 1024));
    person.see(u"1,048,576 bytes"_s);
    noteBodies(person);
    person.press(u"Create request"_s);
    person.see(u"must be UTF-8 text"_s);
    QVERIFY(sentBytes(person, u"key_values_b64?.CERT"_s) == keystoreOf(1024 * 1024));
    loadFile(person, folder, u"token"_s, u"secret\u200b"_s.toUtf8());
    person.see(u"Contains invisible characters."_s);
    loadFile(person, folder, u"table"_s, "a\tb\r\nc");
    person.see(u"2 lines. Type to replace it."_s);
    loadFile(person, folder, u"shop.pem"_s, certificate);
    person.see(u"Starts or ends with a space or line break."_s);

    person.press(u"Paste .env…"_s);
    loadFile(person, folder, u"old.env"_s, "A=gr\xfcn");
    person.see(u"“old.env” is not UTF-8 text."_s);
    loadFile(person, folder, u"wrapped.env"_s, "A=" + QByteArray(64, 'x') + "\nOQ==");
    person.expect(u"front.querySelector('textarea').value"_s);
    person.press(u"Add keys"_s);
    person.see(u"Line 2 looks like the end of a wrapped base64 value."_s);
    person.miss(u"quote"_s);
    loadFile(person, folder, u"bare.env"_s, "SEPARATOR==\n\nAAECAwQFBgcICQoLDA0ODw==");
    person.expect(u"front.querySelector('textarea').value.includes('SEPARATOR')"_s);
    person.press(u"Add keys"_s);
    person.see(u"Line 3 is not in the form KEY=value."_s);
    // As PowerShell writes it.
    loadFile(person, folder, u"shop.env"_s, "\xff\xfe\x41\0=\0\xfc\0\r\0\n\0"_ba);
    person.expect(u"front.querySelector('textarea').value.includes('ü')"_s);
    person.checkLayout(u"env-file"_s);
    person.press(u"Add keys"_s);
    person.press(u"Add key"_s);
    person.type(u"Key"_s, u"B"_s);
    loadFile(person, folder, u"wrong"_s, "wrong");
    person.see(u"“wrong”, 5 bytes"_s);
    person.checkLayout(u"new-file"_s);
    person.type(u"Value"_s, u"typed"_s);
    person.press(u"Create request"_s);
    person.press(u"Send anyway"_s);
    person.see(u"1 approval is needed."_s);
    QVERIFY(!QTest::currentTestFailed());
    fixture.broker->approve(
        person.browser.evaluate(u"return location.pathname.slice(-36)"_s).toString());
    person.see(u"An agent wrote 3 values."_s);
    const QJsonObject written = fixture.secret(u"shop/staging/tls"_s);
    QCOMPARE(written[u"CERT"].toString(), u"\ufeff-----BEGIN-----\r\nabc\r\n"_s);
    QCOMPARE(written[u"A"].toString() + written[u"B"].toString(), u"ütyped"_s);

    sendValuesOfAnyKind(person, fixture, folder);

    person.open(fixture.directUrl + u"/new?ref=shop/staging/tls&provider=file"_s);
    for (const QString &key : {u"A"_s, u"B"_s, u"C"_s}) {
        person.press(u"Add key"_s);
        person.type(u"Key"_s, key);
        loadFile(person, folder, key, QByteArray(1024 * 1024, 'x'));
        person.see(u"“%1”, 1,048,576 bytes"_s.arg(key));
    }
    person.press(u"Create request"_s);
    person.see(u"too large for one request"_s);
    person.startAfresh();
    loadThroughALink(person, fixture, folder);
}

void copyAndSaveValues(Visitor &person, WebFixture &fixture, const Visit &visit)
{
    const QJsonObject values{
        {u"HOST"_s, u"db:5432"_s}, {u"NAME"_s, u"it's #1"_s},    {u"PEM"_s, u"a\n\"$b\""_s},
        {u"PRICE"_s, u"it's$5"_s}, {u"SHARE"_s, u"\\\\files"_s}, {u"URL"_s, u"x${y}z"_s},
        {u"WIN"_s, u"a\r\nb"_s},   {u"a b"_s, u"c"_s},           {u"shop.jks"_s, u"binary"_s}};
    fixture.writeSecret(u"shop/staging/odd"_s, QJsonDocument(values).toJson());
    const QString id = fixture.submit(u"developer"_s, u"shop/staging/odd"_s, QJsonArray());
    fixture.broker->approve(id);
    visit(u"developer"_s, u"/requests/"_s + id);
    // The store of the bench has only text.
    person.browser.evaluate(uR"(
        const [real, keystore] = [fetch, arguments[0]];
        window.fetch = async (url, options) => {
            const reply = await real(url, options);
            return url.href.endsWith('/reveals') ? new Response((await reply.text()).replace(btoa('binary'), keystore), reply) : reply;
        };)"_s,
                            {QString::fromLatin1(keystoreOf(300).toBase64())});
    revealDespiteRefusals(person);
    person.press(u"Reveal all"_s);
    person.expect(u"all('.values pre').length === 9"_s);
    person.see(u"Your values are below."_s);
    person.see(u"Not copied yet. It will be lost if you reload."_s);
    person.expect(u"getComputedStyle(document.documentElement).overscrollBehaviorY === 'none'"_s);
    const QTemporaryDir downloads;
    person.saveDownloadsIn(downloads.path());
    person.press(u"Save shop.jks…"_s);
    QVERIFY(!QTest::currentTestFailed());
    QTRY_COMPARE(contentOfDownload(downloads.filePath(u"shop.jks"_s)), keystoreOf(300));

    // Another program comes to the front, and the page stays visible.
    const QString turnAway = u"dispatchEvent(new Event('blur'))"_s;
    const auto expectWiped = [&](const QString &keys) {
        person.expect(
            uR"(String(all('.values li').filter((row) => row.innerText.includes('cleared'))
            .map((row) => row.firstChild.innerText).sort()) === '%1')"_s.arg(keys));
    };
    const auto copy = [&](const QString &key) {
        person.press(u"Copy "_s + key);
        person.expect(u"front.textContent.includes('Copied %1.')"_s.arg(key));
    };
    copy(u"HOST"_s);
    person.see(u"db:5432"_s);
    copy(u"WIN"_s);
    person.browser.evaluate(turnAway);
    person.miss(u"db:5432"_s);
    expectWiped(u"WIN"_s);
    copy(u"HOST"_s);
    person.press(u"Copy link"_s);
    person.see(u"Link copied."_s);
    person.browser.evaluate(turnAway);
    expectWiped(u"WIN"_s);

    person.press(u"Save all as .env…"_s);
    person.see(u"Saved 3 of 9 values."_s);
    QTRY_VERIFY(contentOfDownload(downloads.filePath(u"values.env"_s)).contains("HOST=db:5432\n"));
    person.press(u"Copy all as .env"_s);
    person.see(u"Copied 3 of 9 values."_s);
    for (const QString &key : {u"PRICE"_s, u"SHARE"_s, u"URL"_s, u"WIN"_s, u"a b"_s, u"shop.jks"_s})
        person.expect(
            u"front.querySelector('.values ~ [role=alert]').innerText.includes('%1')"_s.arg(key));
    person.checkLayout(u"copied-as-env"_s);
    QStringList lines =
        person.browser.evaluate(u"return navigator.clipboard.readText()"_s).toString().split(u'\n');
    lines.sort();
    QCOMPARE(lines, QStringList(
                        {{}, u"\"$b\"'"_s, u"HOST=db:5432"_s, u"NAME=\"it's #1\""_s, u"PEM='a"_s}));
    person.browser.evaluate(turnAway);
    expectWiped(u"HOST,NAME,PEM,WIN"_s);
}

} // namespace sb::test
