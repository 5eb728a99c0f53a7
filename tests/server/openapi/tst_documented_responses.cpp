// Checks that the tests in this folder receive every response in the published API description.
// Each test writes the names of its responses to a file. All tests must have run, now or earlier. A
// test that was rebuilt since its last run counts as not run.
#include "tests/support/broker/seen_responses.h"

#include <set>

#include <QCoreApplication>
#include <QDateTime>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

QByteArrayList linesOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll().trimmed().split('\n') : QByteArrayList();
}

QJsonObject publishedPaths()
{
    QProcess program;
    program.start(qEnvironmentVariable("SB_BINARY_DIR") + u"/sb-server"_s, {u"openapi"_s});
    if (!program.waitForFinished(test::deadlineMs) || program.exitCode() != 0)
        return {};
    return QJsonDocument::fromJson(program.readAllStandardOutput())
        .object()
        .value("paths"_L1)
        .toObject();
}

/// Adds the names of the responses of one operation.
void gather(const QByteArray &method, const QByteArray &path, const QJsonObject &responses,
            std::set<QByteArray> &names)
{
    for (auto response = responses.begin(); response != responses.end(); ++response) {
        const int status = response.key().toInt();
        const QJsonArray codes = response.value().toObject().value("x-errors"_L1).toArray();
        if (codes.isEmpty())
            names.insert(test::responseName(method, path, status));
        for (const QJsonValue code : codes)
            names.insert(test::responseName(method, path, status, code.toString()));
    }
}

} // namespace

class TestDocumentedResponses : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void everyDocumentedResponseIsTriggeredByATest();

private:
    std::set<QByteArray> m_seen;
};

/// Fails if a test has not run, because its responses would be reported as missing.
void TestDocumentedResponses::initTestCase()
{
    const QString folder = qEnvironmentVariable("SB_SEEN_RESPONSES_OF_ALL");
    const QStringList tests = qEnvironmentVariable("SB_RECORDING_TESTS").split(u',');
    QVERIFY(tests.size() > 30);
    QStringList notRun;
    for (const QString &name : tests) {
        const QFileInfo program(QCoreApplication::applicationDirPath() + u'/' + name);
        const QFileInfo seen(folder + u'/' + name);
        if (!seen.exists() || seen.lastModified() < program.lastModified())
            notRun.append(name);
        for (const QByteArray &response : linesOf(seen.filePath()))
            m_seen.insert(response);
    }
    QVERIFY2(notRun.isEmpty(), qPrintable(u"run these first: "_s + notRun.join(u' ')));
}

void TestDocumentedResponses::everyDocumentedResponseIsTriggeredByATest()
{
    std::set<QByteArray> documented;
    const QJsonObject paths = publishedPaths();
    for (auto path = paths.begin(); path != paths.end(); ++path) {
        const QJsonObject operations = path.value().toObject();
        for (auto operation = operations.begin(); operation != operations.end(); ++operation)
            gather(operation.key().toUpper().toLatin1(), path.key().toLatin1(),
                   operation.value().toObject().value("responses"_L1).toObject(), documented);
    }
    QVERIFY(documented.size() > 900);
    int missing = 0;
    for (const QByteArray &name : documented) {
        if (m_seen.contains(name))
            continue;
        qWarning("documented, and provoked by no test: %s", name.constData());
        ++missing;
    }
    QCOMPARE(missing, 0);
}

QTEST_GUILESS_MAIN(TestDocumentedResponses)
#include "tst_documented_responses.moc"
