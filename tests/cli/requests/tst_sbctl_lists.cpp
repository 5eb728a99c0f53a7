// How lists at a terminal show sets and similar requests, and that scripts get every request.
#include "tests/cli/requests/parameter_site.h"
#include "tests/cli/text_checks.h"

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlLists : public QObject
{
    Q_OBJECT

    const QStringList m_production{u"/shop/prod/A"_s, u"/shop/prod/B"_s, u"/shop/prod/C"_s};
    const QStringList m_staging{u"/shop/test/A"_s, u"/shop/test/B"_s, u"/shop/test/C"_s};
    std::unique_ptr<ParameterSite> m_site;

    QString shownTo(const QString &person, const QString &line) const
    {
        return m_site->fixture.shownBy(person, line);
    }

private Q_SLOTS:

    void initTestCase() { m_site = std::make_unique<ParameterSite>(m_production + m_staging); }

    void cleanupTestCase() { m_site.reset(); }

    void setIsOneRowForPeopleButNotForScripts()
    {
        const QString single = m_site->change(m_staging[0]);
        const QStringList ids =
            m_site->changeTogether(m_production, {{m_production[2], u"changeme"_s}});
        const QString title = ids[0].first(8) + u": change 3 secrets in /shop/prod/ "_s;
        const QString inbox = shownTo(u"approver"_s, u"inbox"_s);
        VERIFY_MATCH(inbox, title + uR"((?s)[^\n]*\[value problem\].*2 requests are waiting)"_s);
        VERIFY_MATCH(shownTo(u"developer"_s, u"request list --limit 2"_s),
                     title + uR"((?s)\[pending\].*)"_s + single.first(8));
        VERIFY_MATCH(shownTo(u"developer"_s, u"request list --secret "_s + m_production[1]),
                     ids[1].first(8) + uR"(: .*/shop/prod/B .*\[in a set of 3\])"_s);
        QCOMPARE(m_site->run("approver", u"inbox -o json"_s).json().toArray().size(), 4);
        QCOMPARE(m_site->run("developer", u"request list"_s).out.count('\n'), 5);

        m_site->post("developer", u"/%1/cancel"_s.arg(single), {});
        m_site->post("approver", u"/%1/reject"_s.arg(ids[2]), {{u"reason"_s, u"not today"_s}});
        const QString rejection = u"Rejected by .*not today"_s;
        VERIFY_MATCH(shownTo(u"developer"_s, u"request list --limit 1"_s),
                     title + uR"((?s)\[rejected\].*)"_s + rejection);
        const QString shown = shownTo(u"developer"_s, u"show "_s + ids[0]);
        VERIFY_MATCH(shown, rejection);
        QVERIFY2(shown.count(u"not today"_s) == 1, qPrintable(shown));
    }

    void requesterSeesTheIdOfASetWithoutAFolder()
    {
        const QStringList ids = m_site->readTogether({u"/one/A"_s, u"/two/B"_s});
        VERIFY_MATCH(shownTo(u"developer"_s, u"request list --limit 1"_s),
                     ids[0].first(8) + u": read 2 secrets: /one/A and /two/B "_s);
        for (const QString &id : ids)
            m_site->post("developer", u"/%1/cancel"_s.arg(id), {});
    }

    void similarRequestsShareARowOfTheInbox()
    {
        const QString first = m_site->change(m_staging[0]);
        const QString second = m_site->change(m_staging[1], {{u"justification"_s, u"OPS-2"_s}});
        const QString doubtful = m_site->change(
            m_staging[2], {{u"key_values"_s, QJsonObject{{u"value"_s, u"changeme"_s}}}});
        const QString inbox = shownTo(u"approver"_s, u"inbox"_s);
        VERIFY_MATCH(
            inbox,
            uR"(2 similar requests from [^\n]*\n  %1: [^\n]*\n    “OPS-1”\n  %2: [^\n]*\n    “OPS-2”\n[^\n]*approve %1 --alike)"_s
                .arg(first.first(8), second.first(8)));
        VERIFY_MATCH(inbox, uR"((?s)(^|\n)%1: .*3 requests are waiting)"_s.arg(doubtful.first(8)));
    }
};

QTEST_GUILESS_MAIN(TestSbctlLists)
#include "tst_sbctl_lists.moc"
