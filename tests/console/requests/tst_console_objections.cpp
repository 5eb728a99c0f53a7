// Nobody approves past a colleague's comment. All clients run the same table of cases.
#include "console/requests/inbox/inbox_page.h"
#include "tests/architecture/source_tree.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/sample_sets.h"
#include "tests/console/support/settle.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ConsoleFixture;

class TestConsoleObjections : public QObject
{
    Q_OBJECT

    /// The console gets no events through the proxy, so it doesn't notice a late comment.
    std::unique_ptr<test::ProxiedFixture> m_fixture;
    std::unique_ptr<test::SampleShop> m_shop;
    console::InboxPage *m_inbox = nullptr;
    QJsonObject m_case;
    QStringList m_ids;
    int m_count = 0;

    [[nodiscard]] QString kind() const { return m_case[u"kind"].toString(); }

    [[nodiscard]] QStringList texts(QStringView member) const
    {
        return m_case[member].toVariant().toStringList();
    }

    void submit()
    {
        const QStringList refs = m_shop->addSecrets(u"shop/staging/case-%1-"_s.arg(++m_count),
                                                    m_case[u"requests"].toInt());
        m_ids.clear();
        if (kind().startsWith("set"_L1))
            m_ids = m_shop->submitSet(refs);
        while (m_ids.size() < refs.size())
            m_ids.append(m_shop->submit(refs[m_ids.size()], u"k8Qz3mVw"_s));
        m_shop->vault.work();
    }

    void postComments(QStringView when)
    {
        const QHash<QString, QString> users{{u"colleague"_s, u"carla"_s},
                                            {u"other_colleague"_s, u"sam"_s},
                                            {u"approver"_s, u"approver"_s},
                                            {u"requester"_s, u"developer"_s}};
        for (const QJsonValue comment : m_case[u"comments"].toArray()) {
            if (comment[u"when"].toString() == when)
                m_shop->comment(m_ids.at(comment[u"on"].toInt()),
                                users.value(comment[u"by"].toString()),
                                comment[u"text"].toString());
        }
    }

    console::FormDialog *openConfirmation()
    {
        m_inbox->refresh();
        test::settle(m_fixture->session());
        m_inbox->open(m_ids.front());
        test::settle(m_fixture->session());
        const QString action = m_case[u"action"].toString();
        QPushButton *offer =
            test::awaitOffer(m_inbox, kind().endsWith("emergency"_L1) ? u"emergency"_s : action);
        if (kind() == "batch"_L1) {
            m_inbox->window()->activateWindow();
            if (!QTest::qWaitForWindowActive(m_inbox->window(), test::deadlineMs))
                qFatal("the window does not become active");
            m_inbox->panel().view().setFocus();
            QTest::keyClick(&m_inbox->panel().view(),
                            action == "approve"_L1 ? Qt::Key_A : Qt::Key_R, Qt::ShiftModifier);
        } else {
            ConsoleFixture::click(offer);
        }
        auto *dialog = m_fixture->dialog<console::FormDialog>();
        test::awaitOffer(dialog, u"send"_s);
        test::settle(m_fixture->session());
        dialog->findChild<QPlainTextEdit *>()->setPlainText(u"Checked"_s);
        return dialog;
    }

    /// Returns the indexes of the requests that are still waiting for a decision.
    [[nodiscard]] QStringList undecided() const
    {
        QStringList indexes;
        for (qsizetype at = 0; at < m_ids.size(); ++at) {
            if (m_fixture->broker.statusOf(m_ids[at]) == "pending"_L1 &&
                m_shop->votesOn(m_ids[at]) == 0)
                indexes.append(QString::number(at));
        }
        return indexes;
    }

    static void expectInOrder(const QWidget *dialog, const QStringList &comments)
    {
        qsizetype earlier = -1;
        for (const QString &comment : comments) {
            test::expectText(dialog, comment);
            QVERIFY(std::exchange(earlier, test::visibleTextOf(dialog).indexOf(comment)) <
                    test::visibleTextOf(dialog).indexOf(comment));
        }
    }

    /// After reading the comment, the approver can still decide to go ahead.
    void approveAfterRefusal(console::FormDialog *dialog)
    {
        for (const QJsonValue comment : m_case[u"comments"].toArray()) {
            auto *tick =
                dialog->findChild<QCheckBox *>(u"tick-"_s + m_ids.at(comment[u"on"].toInt()));
            if (!tick || tick->isHidden())
                continue;
            QVERIFY(!tick->isChecked());
            tick->click();
        }
        const QPointer<QDialog> open = dialog;
        ConsoleFixture::click(test::awaitOffer(dialog, u"send"_s));
        test::waitUntilClosed(open);
        QCOMPARE(undecided(), texts(u"held_back"));
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<test::ProxiedFixture>();
        m_shop = std::make_unique<test::SampleShop>(m_fixture->broker);
        m_fixture->signIn(u"approver"_s);
        m_fixture->stopPolling();
        m_inbox = m_fixture->page<console::InboxPage>(u"inbox"_s);
    }

    void cleanup()
    {
        if (auto *dialog = qobject_cast<QDialog *>(QApplication::activeModalWidget()))
            dialog->reject();
        // Otherwise, the next case would propose these too.
        for (const QString &index : undecided())
            QCOMPARE(m_fixture->broker
                         .post(u"/api/v1/requests/%1/cancel"_s.arg(m_ids.at(index.toInt())),
                               u"developer"_s)
                         .status,
                     200);
    }

    void cleanupTestCase()
    {
        m_shop.reset();
        m_fixture.reset();
    }

    void objectionHandlingMatchesSharedContractCases_data()
    {
        QTest::addColumn<QJsonObject>("given");
        QFile table(test::sourceRoot() + u"/tests/contract/objection_cases.json"_s);
        QVERIFY(table.open(QIODevice::ReadOnly));
        const QJsonArray cases = QJsonDocument::fromJson(table.readAll())[u"cases"].toArray();
        QVERIFY(!cases.isEmpty());
        for (const QJsonValue each : cases)
            QTest::newRow(qPrintable(each[u"name"].toString())) << each.toObject();
    }

    void objectionHandlingMatchesSharedContractCases()
    {
        QFETCH(const QJsonObject, given);
        m_case = given;
        // All rows share one login, and an emergency approval needs a recent one.
        m_fixture->broker.sql("UPDATE sessions SET proven_at = now()");
        submit();
        postComments(u"before");
        const QPointer<console::FormDialog> dialog = openConfirmation();
        expectInOrder(dialog, texts(u"shown"));
        for (const QString &text : texts(u"not_shown"))
            QVERIFY(!test::visibleTextOf(dialog).contains(text));
        QPushButton *send = test::awaitOffer(dialog, u"send"_s);
        postComments(u"during");
        ConsoleFixture::click(send);
        if (texts(u"refused").isEmpty()) {
            test::waitUntilClosed(dialog.data());
            QCOMPARE(undecided(), texts(u"held_back"));
            return;
        }
        QTRY_VERIFY(dialog && !dialog->problem().isEmpty());
        expectInOrder(dialog, texts(u"shown_after_refusal"));
        QCOMPARE(undecided(), texts(u"refused"));
        approveAfterRefusal(dialog);
    }
};

QTEST_MAIN(TestConsoleObjections)
#include "tst_console_objections.moc"
