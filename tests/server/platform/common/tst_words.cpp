// Conversion of states to words and back.
#include "server/requests/access_request.h"
#include "shared/api/agent.h"
#include "shared/api/audit_event.h"
#include "shared/api/job.h"
#include "shared/api/project.h"
#include "shared/api/user.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::domain;

namespace {

/// `words` are in the order of the enumerators.
template <typename Enum>
bool bothWays(const QStringList &words, std::optional<Enum> (*fromText)(QStringView))
{
    for (qsizetype i = 0; i < words.size(); ++i) {
        const auto value = Enum(int(i));
        if (toWord(value) != words[i] || fromText(words[i]) != value)
            return false;
    }
    return !fromText(u"") && !fromText(u"no such word") && !fromText(words[0].toUpper()) &&
           !fromText(QString(u' ' + words[0]));
}

} // namespace

class TestWords : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void everyEnumeratorHasItsOwnWord()
    {
        QVERIFY(bothWays<RequestType>(QStringList{u"patch"_s, u"read"_s}, &api::fromWord));
        QVERIFY(bothWays<RequestStatus>(QStringList{u"pending"_s, u"approved"_s, u"rejected"_s,
                                                    u"cancelled"_s, u"executed"_s, u"failed"_s,
                                                    u"expired"_s},
                                        &api::fromWord));
        QVERIFY(bothWays<Decision>(QStringList{u"approve"_s, u"reject"_s}, &api::fromWord));
        QVERIFY(bothWays<api::JobType>(QStringList{u"patch"_s, u"read"_s, u"discover"_s},
                                       &api::fromWord));
        QVERIFY(bothWays<api::JobStatus>(
            QStringList{u"queued"_s, u"claimed"_s, u"succeeded"_s, u"failed"_s, u"expired"_s},
            &api::fromWord));
        QVERIFY(bothWays<api::AgentStatus>(QStringList{u"active"_s, u"stale"_s, u"revoked"_s},
                                           &api::fromWord));
        QVERIFY(bothWays(QStringList{u"person"_s, u"service"_s},
                         &sb::api::fromWord<sb::api::UserKind>));
        QVERIFY(bothWays(QStringList{u"active"_s, u"archived"_s},
                         &sb::api::fromWord<sb::api::ProjectStatus>));
        QVERIFY(bothWays(QStringList{u"dev"_s, u"staging"_s, u"uat"_s, u"prod"_s, u"other"_s},
                         &sb::api::fromWord<sb::api::EnvironmentType>));
        QVERIFY(bothWays<api::AuditStatus>(QStringList{u"success"_s, u"failure"_s, u"denied"_s},
                                           &api::fromWord));
    }
};

QTEST_APPLESS_MAIN(TestWords)
#include "tst_words.moc"
