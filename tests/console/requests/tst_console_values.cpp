// Doubtful values are pointed out to whoever enters them and to approvers, in the right colour.
#include "console/forms/confirm_dialog.h"
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/fields/value_question.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/requests/submit/asked_value_dialogs.h"
#include "console/requests/submit/change_several_dialog.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/painted_texts.h"
#include "tests/console/support/sample_sets.h"
#include "tests/console/support/settle.h"
#include "tests/support/sample_certificates.h"
#include "tests/support/sample_keys.h"
#include "tests/support/services/secret_rows.h"

#include <QJsonDocument>
#include <QListWidget>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::InboxPage;
using console::SubmitRequestDialog;
using test::awaitOffer;
using test::ConsoleFixture;
using test::expectText;
using test::SampleShop;

class TestConsoleValues : public QObject
{
    Q_OBJECT

    struct BadValue
    {
        QByteArray value = {};
        QString finding = {};
    };

    static QByteArray certificateFor(int firstDay, int lastDay)
    {
        const qint64 now = QDateTime::currentSecsSinceEpoch();
        return test::pemOf({.notBefore = now + qint64{firstDay} * 86'400,
                            .notAfter = now + qint64{lastDay} * 86'400});
    }

    static std::vector<BadValue> badValues()
    {
        return {{"", u"empty"_s},
                {QByteArray("\xff\xfek\0", 4), u"UTF-16"_s},
                {"changeme", u"looks like a placeholder"_s},
                {R"({"user": "shop",})", u"looks like JSON but cannot be parsed"_s},
                {certificateFor(-1, 90).replace('\n', ' ').trimmed(), u"PEM block is missing"_s},
                {certificateFor(-1, 90).replace("\n", "\\n"), u"PEM block has"_s},
                {"\nk8Qz3mVw", u"starts with a line break"_s},
                {"k8Qz3mVw\n", u"ends with a line break"_s},
                {"k8Qz3mVw ", u"starts or ends with a space"_s},
                {u"k8Qz\u200b3mVw"_s.toUtf8(), u"contains invisible characters"_s},
                {"\"k8Qz3mVw\"", u"is wrapped in quotes"_s},
                {"\xef\xbb\xbfk8Qz3mVw", u"starts with a byte order mark"_s},
                {test::expiredCertificate(), u"certificate expired on 2020-03-01"_s},
                {certificateFor(5, 90), u"certificate is not valid until"_s},
                {certificateFor(-85, 5), u"certificate expires soon"_s}};
    }

    static void enter(console::KeyValueEditor &keys, const QString &key, QByteArray value)
    {
        keys.rowOf(key).hold(core::SecretBytes::takeFrom(value), u"pasted"_s);
    }

    static SubmitRequestDialog *formFor(ConsoleFixture &fixture, const QString &type,
                                        const QString &store, const QString &ref)
    {
        fixture.broker.sql(test::awaitingStore(store.toUtf8(), type.toUtf8()));
        fixture.page<InboxPage>(u"inbox"_s)->submit();
        auto *dialog = fixture.dialog<SubmitRequestDialog>();
        dialog->startWith({.justification = u"OPS-1"_s,
                           .targetProviderType = type,
                           .targetSecretRef = ref,
                           .clusterName = store});
        return dialog;
    }

    /// Submits the form, and returns the question that this raises.
    static console::ConfirmDialog *questionOf(ConsoleFixture &fixture, QWidget *form)
    {
        ConsoleFixture::click(awaitOffer(form, u"send"_s));
        return fixture.dialog<console::ConfirmDialog>(u"valueQuestion"_s);
    }

    static void finish(const QPointer<QDialog> &form, QWidget *withButton)
    {
        ConsoleFixture::click(awaitOffer(withButton, u"send"_s));
        test::waitUntilClosed(form);
    }

    static QString toneOf(QWidget *parent, const QString &name)
    {
        const auto *part = ConsoleFixture::child<QWidget>(parent, name);
        return part->isVisible() ? part->property("tone").toString() : QString();
    }

    /// Reports the store `params`, with `/shop/json` as a JSON object and `/shop/broken` as
    /// malformed JSON.
    static void addParameterStore(test::BrokerFixture &broker)
    {
        const auto agent =
            broker.mintAgent(R"({"providers":["aws-params"],"clusters":["params"]})");
        const QByteArray report = R"({"abilities":["inspect"],
            "stores":[{"provider_type":"aws-params","cluster_name":"params"}]})";
        QCOMPARE(broker.asAgent(agent, "POST", u"/heartbeat"_s, report).status / 100, 2);
        const std::pair<QByteArray, QByteArray> states[] = {
            {"/shop/json", R"("form":"keys","keys":["USER","PASSWORD"])"},
            {"/shop/broken",
             R"("form":"text","keys":["value"],"json_error":"unterminated object")"}};
        for (const auto &[ref, state] : states) {
            // A request makes the agent look up the keys.
            const test::Reply request =
                broker.post(u"/api/v1/requests/read"_s, u"developer"_s,
                            R"({"target_provider_type":"aws-params","cluster_name":"params",
                                "justification":"OPS-1","target_secret_ref":")" +
                                ref + "\"}");
            QVERIFY2(request.status == 201, request.body.constData());
            const QJsonObject job =
                broker.asAgent(agent, "POST", u"/jobs/claim"_s, report).object();
            const test::Reply done = broker.asAgent(
                agent, "POST", u"/jobs/%1/complete"_s.arg(job[u"id"].toString()),
                R"({"status":"succeeded","secret":{"exists":true,"version":"1",)" + state + "}}",
                {{"X-Claim-Id", job[u"claim_id"].toString().toLatin1()}});
            QVERIFY2(done.status / 100 == 2, done.body.constData());
        }
    }

private Q_SLOTS:

    void certificateWithTheWrongKeyIsAProblem()
    {
        std::vector<client::PatchValue> values;
        const auto add = [&](const QString &key, QByteArray pem) {
            values.push_back({.keyName = key, .value = core::SecretBytes::takeFrom(pem)});
        };
        add(u"CRT"_s, test::SampleKey().certificate());
        add(u"KEY"_s, test::SampleKey().pem());
        QCOMPARE(console::valueProblems(values),
                 QStringList{u"KEY: private key does not match the certificate in this change"_s});
    }

    void eachBadValueIsShownToTheRequesterAndTheApprover()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"developer"_s);
        // Other stores refuse UTF-16.
        auto *form = formFor(fixture, u"kubernetes"_s, u"eu-1"_s, u"shop/db"_s);
        const std::vector<BadValue> bad = badValues();
        const auto keyAt = [](std::size_t at) { return u"KEY_%1"_s.arg(at); };
        for (std::size_t at = 0; at < bad.size(); ++at)
            enter(form->keys(), keyAt(at), bad[at].value);
        enter(form->keys(), u"GOOD_CERT"_s, certificateFor(-1, 90));
        console::ConfirmDialog *question = questionOf(fixture, form);
        for (std::size_t at = 0; at < bad.size(); ++at)
            expectText(question, keyAt(at) + u": "_s + bad[at].finding);
        QVERIFY(!test::visibleTextOf(question).contains(u"GOOD_CERT"_s));
        question->reject();
        test::settle(fixture.session());
        QCOMPARE(fixture.broker.count("access_requests"), 0);
        finish(form, questionOf(fixture, form));
        test::settle(fixture.session());
        QVERIFY(!test::visibleTextOf(&fixture.window()).contains(u"placeholder"_s));

        fixture.session().signOut();
        fixture.signIn(u"approver"_s);
        auto *inbox = fixture.page<InboxPage>(u"inbox"_s);
        ConsoleFixture::click(awaitOffer(inbox, u"approve"_s));
        QVERIFY(test::selectedRowIn(inbox).contains(u"value problem"_s));
        auto *dialog = fixture.dialog<console::DecisionDialog>();
        expectText(dialog, u"checked for common mistakes"_s);
        const QStringList lines = test::cardIn(dialog).split(u'\n');
        for (std::size_t at = 0; at < bad.size(); ++at)
            QCOMPARE(lines.filter(keyAt(at) + u',').filter(bad[at].finding).size(), 1);
        QCOMPARE(lines.filter(u"GOOD_CERT"_s).filter(u"certificate expires on"_s).size(), 1);
    }

    void lockDuringValueConfirmationCancelsSubmission()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"developer"_s);
        auto *form = formFor(fixture, u"vault"_s, u"eu-1"_s, u"shop/db"_s);
        enter(form->keys(), u"PASSWORD"_s, "changeme");
        console::ConfirmDialog *question = questionOf(fixture, form);
        form->keys().forget();
        finish(question, question);
        expectText(form, u"the form changed"_s);
        QCOMPARE(fixture.broker.count("access_requests"), 0);
    }

    void valueWarningInMultiSecretFormNamesAffectedSecret()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"developer"_s);
        std::vector<console::SecretToChange> secrets;
        for (const QString &ref : {u"shop/a"_s, u"shop/b"_s})
            secrets.push_back(
                {.name = ref,
                 .draft = {{.targetProviderType = u"file"_s, .targetSecretRef = ref}}});
        console::ChangeSeveralDialog form(fixture.session(), secrets, u"OPS-1"_s);
        form.show();
        const auto editors = form.findChildren<console::KeyValueEditor *>();
        enter(*editors.front(), u"PASSWORD"_s, "k8Qz3mVw");
        enter(*editors.back(), u"PASSWORD"_s, "k8Qz3mVw\n");
        console::ConfirmDialog *question = questionOf(fixture, &form);
        expectText(question, u"shop/b, PASSWORD: ends with a line break"_s);
        QVERIFY(!test::visibleTextOf(question).contains(u"shop/a"_s));
        finish(&form, question);
        QCOMPARE(fixture.broker.count("access_requests"), 2);
    }

    void suspiciousValueFromColleagueNeedsConfirmation()
    {
        ConsoleFixture fixture;
        const QString id =
            fixture.broker.submitPatch(R"({"K":{"ask":{"email":"approver@example.org"}}})");
        fixture.signIn(u"approver"_s);
        console::EnterValueDialog form(fixture.session(),
                                       {{.keyName = u"K"_s, .requestId = QUuid(id)}});
        form.show();
        test::typeInto(&form, u"value"_s, u"changeme"_s);
        console::ConfirmDialog *question = questionOf(fixture, &form);
        expectText(question, u"K: looks like a placeholder"_s);
        QCOMPARE(fixture.broker.count("secret_wraps"), 0);
        finish(&form, question);
        QCOMPARE(fixture.broker.count("secret_wraps"), 1);
    }

    void awsParameterKeyDefaultsToValueAndOtherKeyWarnsAboutJson()
    {
        ConsoleFixture fixture;
        addParameterStore(fixture.broker);
        fixture.signIn(u"developer"_s);
        const auto keysOf = [&](const QByteArray &ref) {
            return fixture.broker.value(
                "SELECT target_keys::text FROM access_requests WHERE effective_ref = '" + ref +
                '\'');
        };
        auto *form = formFor(fixture, u"aws-params"_s, u"params"_s, u"/shop/new"_s);
        QTRY_COMPARE(form->findChildren<QLineEdit *>(u"key"_s).back()->placeholderText(),
                     u"value"_s);
        enter(form->keys(), {}, "k8Qz3mVw");
        finish(form, form);
        QVERIFY(keysOf("/shop/new").contains(u"value"_s));

        form = formFor(fixture, u"aws-params"_s, u"params"_s, u"/shop/other"_s);
        enter(form->keys(), u"PASSWORD"_s, "k8Qz3mVw");
        console::ConfirmDialog *question = questionOf(fixture, form);
        expectText(question, u"creates a JSON object"_s);
        finish(form, question);
        QVERIFY(keysOf("/shop/other").contains(u"PASSWORD"_s));
    }

    void jsonParameterRequiresKeyName()
    {
        ConsoleFixture fixture;
        addParameterStore(fixture.broker);
        fixture.signIn(u"developer"_s);
        for (const QString &ref : {u"/shop/json"_s, u"/shop/broken"_s}) {
            auto *form = formFor(fixture, u"aws-params"_s, u"params"_s, ref);
            // Submitted before the form's own preview has arrived.
            QTRY_COMPARE(form->findChildren<QLineEdit *>(u"key"_s).back()->placeholderText(),
                         u"value"_s);
            enter(form->keys(), {}, "k8Qz3mVw");
            ConsoleFixture::click(awaitOffer(form, u"send"_s));
            QTRY_VERIFY(!form->problem().isEmpty());
            form->reject();
        }
        QCOMPARE(fixture.broker.count("access_requests WHERE type = 'patch'"), 0);
    }

    void sameValueForSeveralParametersNeedsConfirmation()
    {
        ConsoleFixture fixture;
        addParameterStore(fixture.broker);
        fixture.signIn(u"developer"_s);
        auto *form = formFor(fixture, u"aws-params"_s, u"params"_s, u"/shop/DB_USER"_s);
        test::clickOn(form, u"anotherSecret"_s);
        test::typeInto(form, u"secret"_s, u"/shop/DB_PASSWORD"_s);
        enter(form->keys(), u"value"_s, "k8Qz3mVw");
        expectText(questionOf(fixture, form), u"These 2 secrets will all get the same value."_s);
        QCOMPARE(fixture.broker.count("access_requests WHERE type = 'patch'"), 0);
    }

    void redTagsAreHiddenLastWhenRowNarrows()
    {
        using console::Tone;
        const console::ListRow row{.kind = console::RowKind::ThreeLines,
                                   .chips = {{u"Production"_s, Tone::Production},
                                             {u"emergency to review"_s, Tone::Bad},
                                             {u"outcome unknown"_s, Tone::Bad}}};
        QListWidget list;
        list.setItemDelegate(
            new console::RowDelegate([row](const QModelIndex &) { return row; }, &list));
        list.addItem(QString());
        list.item(0)->setSizeHint({0, console::heightOf(row)});
        list.show();
        QSet<qsizetype> shownCounts;
        for (int width = 250; width < 700; width += 20) {
            list.setFixedSize(width, 200);
            list.doItemsLayout();
            QStringList texts;
            for (const test::PaintedText &each : test::textsPaintedBy(*list.viewport()))
                texts.append(each.text);
            QVERIFY2(!texts.contains(u"Production"_s) || texts.contains(u"outcome unknown"_s),
                     qPrintable(texts.join(u'|')));
            shownCounts.insert(texts.count(u"Production"_s) + texts.count(u"outcome unknown"_s));
        }
        QCOMPARE(shownCounts.size(), 3);
    }

    void warningColourMatchesSeverity()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 2);
        const QString access =
            shop.vault.submit(refs[0], R"({"target_keys":["PASSWORD"],"access_seconds":7200})");
        const QString typo = shop.vault.submit(
            refs[1], R"({"key_values":{"PASWORD":"v","PASSWORD2":{"remove":true}}})");
        shop.vault.work();
        shop.comment(access, u"carla"_s, u"Do not approve"_s);
        fixture.signIn(u"approver"_s);
        auto *inbox = fixture.page<InboxPage>(u"inbox"_s);
        test::settle(fixture.session());
        inbox->open(access);
        QTRY_COMPARE(toneOf(inbox, u"warnings"_s), u"warning"_s);
        QCOMPARE(toneOf(inbox, u"colleagueComment"_s), u"warning"_s);
        QVERIFY(!test::cardIn(inbox).contains(u"present"_s));
        inbox->open(typo);
        QTRY_COMPARE(toneOf(inbox, u"warnings"_s), u"bad"_s);
        QCOMPARE(toneOf(inbox, u"lesserWarnings"_s), u"warning"_s);
    }

    void theMostSeriousTagIsNeverHidden()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QString id =
            shop.submit(shop.addSecrets(u"shop/prod/db-"_s, 1).front(), u"k8Qz3mVw"_s);
        QCOMPARE(fixture.broker
                     .post(u"/api/v1/requests/%1/emergency"_s.arg(id), u"carla"_s,
                           R"({"reason":"Checkout is down"})")
                     .status,
                 200);
        shop.vault.work();
        fixture.signIn(u"approver"_s);
        auto *inbox = fixture.page<InboxPage>(u"inbox"_s);
        QTRY_COMPARE(test::rowsIn(inbox).size(), 1);
        for (const int width : {440, 300}) {
            inbox->panel().view().setFixedWidth(width);
            test::settle();
            const auto painted = test::textsPaintedBy(*inbox->panel().view().viewport());
            QVERIFY(std::ranges::count(painted, u"emergency to review"_s,
                                       &test::PaintedText::text) == 1);
            QVERIFY(width < 440 ||
                    std::ranges::count(painted, u"Production"_s, &test::PaintedText::text) == 1);
        }
    }
};

QTEST_MAIN(TestConsoleValues)
#include "tst_console_values.moc"
