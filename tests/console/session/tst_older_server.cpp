// With an older server, the console says which setting is too new. The refusals are those of
// versions 0.1.0 and 0.2.0, which refuse every member, key and parameter that they do not know.
#include "console/forms/edit_dialog.h"
#include "console/pages/object_page.h"
#include "console/requests/inbox_page.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/proxied_fixture.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::EditDialogBase;
using test::clickOn;
using test::ConsoleFixture;

namespace {

test::ScriptedResponse refusal(const QString &text, const QString &pointer, const QString &code)
{
    const QJsonObject detail{{u"pointer"_s, pointer}, {u"detail"_s, text}};
    const QJsonObject problem{
        {u"error"_s, code}, {u"message"_s, text}, {u"errors"_s, QJsonArray{detail}}};
    return {.status = code == "invalid_value"_L1 ? 422 : 400,
            .body = QJsonDocument(problem).toJson()};
}

/// In the words of version 0.2.0.
test::ScriptedResponse unknown(const QString &what, const QString &pointer,
                               const QString &code = u"invalid_field"_s)
{
    return refusal(u"Unknown %1 “%2”. Use id."_s.arg(what, pointer.section(u'/', -1)), pointer,
                   code);
}

QString tooOldFor(const QString &feature)
{
    return u"This server is too old to support %1. Upgrade it to version 0.3.0 or later."_s.arg(
        feature);
}

} // namespace

class TestOlderServer : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<test::ProxiedFixture>();
        m_fixture->broker.sql("INSERT INTO projects (name) VALUES ('shop');"
                              "INSERT INTO workflow_definitions (name) VALUES ('spare');"
                              "INSERT INTO environments (project_id, name, type) "
                              "SELECT id, 'live', 'other' FROM projects WHERE name = 'shop'");
        m_fixture->signIn(u"admin"_s);
    }

    void init()
    {
        m_fixture->proxy.spoil("GET /api/v1/openapi.json",
                               {.body = R"({"info":{"version":"0.1.0"}})"});
    }

    void cleanup()
    {
        m_fixture->proxy.spoilNothing();
        for (EditDialogBase *form : m_fixture->window().findChildren<EditDialogBase *>())
            form->reject();
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void grantExpiryAndEnvironmentTypeScopeReportServerTooOld()
    {
        EditDialogBase *form = open(u"roles"_s, u"decides requests"_s, u"setGrantEnd"_s);
        const QByteArray call = "POST /api/v1/user-roles";
        test::typeInto(form, u"ends_at"_s, u"14d"_s);
        QCOMPARE(problemAfter(form, call, unknown(u"member"_s, u"/ends_at"_s)),
                 tooOldFor(u"expiring grants"_s));
        QVERIFY(m_fixture->proxy.requests(call).back().body.contains("ends_at"));
        QCOMPARE(problemAfter(form, call, unknown(u"member"_s, u"/never_ends"_s)),
                 tooOldFor(u"expiring grants"_s));
        QCOMPARE(problemAfter(form, call,
                              unknown(u"key"_s, u"/scope/environment_type"_s, u"invalid_value"_s)),
                 tooOldFor(u"rules based on environment type"_s));
    }

    void errorWordingOfFirstReleaseIsRecognizedAsTooOld()
    {
        EditDialogBase *form = open(u"policies"_s, u"spare"_s, u"editWorkflow"_s);
        const auto isTooOld = [&](const QString &text, const QString &pointer,
                                  const QString &code) {
            return problemAfter(form, "PUT /api/v1/workflows", refusal(text, pointer, code))
                .startsWith(u"This server is too old to support "_s);
        };
        QVERIFY(isTooOld(u"is not known here"_s, u"/further_groups"_s, u"invalid_field"_s));
        QVERIFY(isTooOld(u"this route does not know the parameter"_s, u"running_access"_s,
                         u"invalid_query"_s));
        QVERIFY(
            isTooOld(u"is not a known key"_s, u"/scope/environment_type"_s, u"invalid_value"_s));
        QVERIFY(!isTooOld(u"is not a known key"_s, u"/scope/typo"_s, u"invalid_value"_s));
    }

    void changingEnvironmentTypeReportsServerTooOld()
    {
        EditDialogBase *form = open(u"projects"_s, u"shop"_s, u"editStage"_s);
        QCOMPARE(problemAfter(form, "PUT /api/v1/environments",
                              {.status = 404, .body = R"({"error":"not_found","message":"No."})"}),
                 tooOldFor(u"changing an environment's type"_s));
    }

    void workflowFormNamesUnsupportedFeature()
    {
        EditDialogBase *form = open(u"policies"_s, u"spare"_s, u"editWorkflow"_s);
        for (const auto &[member, words] :
             {std::pair(u"/further_groups"_s, u"multiple approver roles"_s),
              std::pair(u"/remind_after_seconds"_s, u"reminders"_s),
              std::pair(u"/emergency_role_id"_s, u"emergencies"_s),
              std::pair(u"/max_access_seconds"_s, u"timed access"_s)})
            QCOMPARE(problemAfter(form, "PUT /api/v1/workflows", unknown(u"member"_s, member)),
                     tooOldFor(words));
    }

    void workflowBodyOmitsUnusedNewerFields()
    {
        EditDialogBase *form = open(u"policies"_s, u"spare"_s, u"newWorkflow"_s);
        test::typeInto(form, u"name"_s, u"plain"_s);
        QStringList unused{u"remind_after_seconds"_s, u"max_access_seconds"_s,
                           u"emergency_role_id"_s};
        QStringList used;
        const auto expectMembers = [&] {
            (void)problemAfter(form, "POST /api/v1/workflows", {.status = 400});
            const QByteArray sent = m_fixture->proxy.requests("POST /api/v1/workflows").back().body;
            for (const QString &member : used + unused + QStringList{u"further_groups"_s})
                QCOMPARE(sent.contains(member.toLatin1()), used.contains(member));
        };
        expectMembers();
        while (!unused.isEmpty()) {
            used.append(unused.takeFirst());
            auto *choices = ConsoleFixture::child<QComboBox>(form, used.back());
            QTRY_VERIFY(choices->count() > 1);
            choices->setCurrentIndex(1);
            expectMembers();
        }
    }

    void requestFormNamesUnsupportedFeature()
    {
        console::SubmitRequestDialog form(m_fixture->session(), m_fixture->store());
        form.startWith(api::AccessRequest{.type = api::RequestType::Read,
                                          .targetProviderType = u"file"_s,
                                          .targetSecretRef = u"shop/db"_s});
        form.show();
        for (const auto &[member, words] :
             {std::pair(u"/access_seconds"_s, u"timed access"_s),
              std::pair(u"/not_before"_s, u"scheduled changes"_s),
              std::pair(u"/corrects_id"_s, u"corrections"_s),
              std::pair(u"/key_values/K/remove"_s, u"removing keys"_s),
              std::pair(u"/key_values/K/ask"_s, u"asking others for a value"_s)}) {
            const QString problem =
                problemAfter(&form, "POST /api/v1/requests", unknown(u"member"_s, member));
            QCOMPARE(problem, tooOldFor(words));
        }
    }

    void undoReportsServerTooOld()
    {
        const api::AccessRequest change{.id = QUuid::createUuid()};
        console::UndoDialog form(m_fixture->session(), change,
                                 console::UndoDialog::Start::FromChange);
        form.show();
        QTRY_VERIFY(!form.problem().isEmpty());
        QCOMPARE(form.problem(), tooOldFor(u"undoing a change"_s));
    }

    void timedAccessFilterReportsServerTooOld()
    {
        m_fixture->proxy.spoil(
            "GET /api/v1/requests?",
            unknown(u"query parameter"_s, u"running_access"_s, u"invalid_query"_s));
        auto *page = m_fixture->allRequests();
        page->open(u"status=running"_s);
        QTRY_VERIFY(std::ranges::any_of(page->findChildren<QLabel *>(), [](const QLabel *label) {
            return label->isVisible() &&
                   label->text().contains(u"too old to support timed access"_s);
        }));
    }

    void serverVersionIsFetchedOnlyOnce()
    {
        timedAccessFilterReportsServerTooOld();
        undoReportsServerTooOld();
        QCOMPARE(m_fixture->proxy.requests("GET /api/v1/openapi.json").size(), 1);
    }

private:
    EditDialogBase *open(const QString &pageId, const QString &row, const QString &button)
    {
        auto *page = m_fixture->page<console::ObjectPage>(pageId);
        if (!row.isEmpty())
            test::chooseRow(page, row);
        test::press(page, button);
        auto *form = m_fixture->dialog<EditDialogBase>();
        const auto *send = ConsoleFixture::child<QPushButton>(form, u"send"_s);
        ConsoleFixture::waitFor([send] { return send->isEnabled(); });
        return form;
    }

    QString problemAfter(console::FormDialog *form, const QByteArray &call,
                         const test::ScriptedResponse &response)
    {
        m_fixture->proxy.spoil(call, response);
        clickOn(form, u"send"_s);
        ConsoleFixture::waitFor([form] { return !form->problem().isEmpty(); });
        return form->problem();
    }

    std::unique_ptr<test::ProxiedFixture> m_fixture;
};

QTEST_MAIN(TestOlderServer)
#include "tst_older_server.moc"
