// Allowed dependencies between folders and between layers. Link errors do not reveal the use of a
// header alone, so this test reads every #include.
#include "tests/architecture/source_tree.h"

#include <QMap>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

/// Maps each folder of shared/ to the others that its files may include from.
const QMap<QString, QStringList> sharedEdges{
    {u"core"_s, {}},
    {u"model"_s, {u"core"_s, u"codec"_s}},
    {u"codec"_s, {u"core"_s, u"model"_s}},
    {u"api"_s, {u"core"_s, u"model"_s, u"codec"_s}},
    {u"checks"_s, {u"core"_s, u"codec"_s, u"api"_s}},
    {u"contract"_s, {u"core"_s}},
    {u"crypto"_s, {u"core"_s}},
    {u"qr"_s, {}},
    {u"process"_s, {u"core"_s, u"codec"_s}},
    {u"outbound"_s, {u"core"_s, u"codec"_s, u"crypto"_s, u"process"_s}},
    {u"client"_s,
     {u"core"_s, u"model"_s, u"codec"_s, u"api"_s, u"contract"_s, u"crypto"_s, u"qr"_s,
      u"process"_s, u"outbound"_s}},
    {u"lock"_s, {u"core"_s, u"codec"_s, u"api"_s, u"checks"_s, u"crypto"_s, u"client"_s}}};

/// The subjects of each program. A subject may include only itself and those before an earlier `<`.
const QMap<QString, QString> subjectOrders{
    {u"server"_s,
     u"platform < projects openapi < identity < policies < agents audit middleware < "
     "locks < inventory < requests < notifications gitops config < execution maintenance kms "
     "< events < app < commands"_s},
    {u"agent"_s,
     u"providers < aws azure file google kubernetes vault < config < jobs < lock < app"_s},
    {u"cli"_s, u"terminal < core < locks < login requests conformance < audit inventory "
               "< admin < config < app"_s},
    {u"console"_s,
     u"style < texts session < widgets < parts < tables < forms < pages < login "
     "locks < requests < agents policies audit identity gitops < inventory < overview < app"_s}};

/// The same for the subfolders of a large subject. All of its files are in a subfolder.
const QMap<QString, QString> subfolderOrders{
    {u"cli/requests"_s, u"view < watch < submit decide < read < copy < commands"_s},
    {u"console/requests"_s, u"text < view fields < submit decide reveal < inbox"_s},
};

/// Maps each layer of the server to the others that it may include. A file's layer is its
/// namespace.
const QMap<QString, QStringList> layerEdges{
    {u"domain"_s, {}},
    {u"crypto"_s, {}},
    {u"metrics"_s, {}},
    {u"cluster"_s, {}},
    {u"memory"_s, {}},
    {u"gitops"_s, {u"domain"_s}},
    {u"kms"_s, {u"crypto"_s, u"config"_s}},
    {u"notify"_s, {u"domain"_s}},
    // The domain rules validate configured values, such as discovery targets.
    {u"config"_s, {u"crypto"_s, u"domain"_s}},
    {u"storage"_s, {u"domain"_s, u"memory"_s}},
    {u"services"_s, {u"domain"_s, u"storage"_s, u"crypto"_s, u"gitops"_s, u"memory"_s}},
    {u"http"_s, {u"domain"_s, u"memory"_s}},
    {u"middleware"_s, {u"http"_s, u"services"_s, u"domain"_s, u"crypto"_s, u"metrics"_s}},
    {u"handlers"_s, {u"services"_s, u"domain"_s, u"http"_s, u"memory"_s}},
    {u"openapi"_s, {u"http"_s}},
    {u"sweepers"_s, {u"services"_s, u"storage"_s, u"domain"_s, u"metrics"_s, u"notify"_s}}};

/// Returns -1 for a folder that isn't in the order of its parent.
qsizetype rankOf(const QString &parent, const QString &folder)
{
    const QStringList ranks =
        subjectOrders.value(parent, subfolderOrders.value(parent)).split(u'<');
    for (qsizetype rank = 0; rank < ranks.size(); ++rank) {
        if (ranks[rank].split(u' ').contains(folder))
            return rank;
    }
    return -1;
}

/// Returns the last namespace below `sb` that the text opens. Earlier ones only declare names.
QString layerOf(const QString &text)
{
    static const QRegularExpression opening(uR"(^namespace sb::(\w+) \{)"_s,
                                            QRegularExpression::MultilineOption);
    QString layer;
    for (const QRegularExpressionMatch &match : opening.globalMatch(text))
        layer = match.captured(1);
    // Only main.cpp has none.
    return layer.isEmpty() ? u"app"_s : layer;
}

bool mayIncludeLayer(const QString &from, const QString &to)
{
    return from == to || from == "app"_L1 || layerEdges.value(from).contains(to);
}

bool mayIncludeSibling(const QString &parent, const QString &from, const QString &to)
{
    const qsizetype rank = rankOf(parent, to);
    return from == to || (rank >= 0 && rank < rankOf(parent, from));
}

/// True if the tables above have a place for the file's folder.
bool isInKnownFolder(const QStringList &path)
{
    if (path[0] == "shared"_L1)
        return sharedEdges.contains(path[1]);
    if (!subjectOrders.contains(path[0]) || path.size() == 2)
        return true;
    const QString subject = path[0] + u'/' + path[1];
    return rankOf(path[0], path[1]) >= 0 &&
           (!subfolderOrders.contains(subject) || rankOf(subject, path[2]) >= 0);
}

bool mayIncludeFolder(const QStringList &from, const QStringList &to)
{
    if (from[0] != to[0])
        return (to[0] == "shared"_L1) || (from[0] == "console"_L1 && to[0] == "cmake"_L1);
    // A file beside the subjects stands above them.
    if (from.size() == 2)
        return true;
    if (from[1] == to[1]) {
        const QString subject = from[0] + u'/' + from[1];
        return !subfolderOrders.contains(subject) || mayIncludeSibling(subject, from[2], to[2]);
    }
    if (from[0] == "shared"_L1)
        return sharedEdges.value(from[1]).contains(to[1]);
    return mayIncludeSibling(from[0], from[1], to[1]);
}

/// Returns the forbidden includes of one file, one per line.
QStringList forbiddenIncludes(const QString &path, const QString &text)
{
    static const QRegularExpression include(u"^\\s*#\\s*include\\s*\"([^\"]+)\""_s,
                                            QRegularExpression::MultilineOption);
    const QStringList from = path.split(u'/');
    QStringList errors;
    if (!isInKnownFolder(from))
        errors.append(u"%1: the folder is not in the tables of this test"_s.arg(path));
    for (const QRegularExpressionMatch &match : include.globalMatch(text)) {
        const QString target = match.captured(1);
        // Code that moc makes has no path.
        if (target.endsWith(".moc"_L1) || target.startsWith("moc_"_L1))
            continue;
        if (!target.contains(u'/') || target.contains(".."_L1))
            errors.append(u"%1: \"%2\" is not a path from the root"_s.arg(path, target));
        else if (!mayIncludeFolder(from, target.split(u'/')))
            errors.append(u"%1: its folder may not include \"%2\""_s.arg(path, target));
        else if (target.startsWith("server/"_L1) &&
                 !mayIncludeLayer(layerOf(text), layerOf(sourceText(target))))
            errors.append(u"%1: its layer may not include \"%2\""_s.arg(path, target));
    }
    return errors;
}

} // namespace

class TestIncludeEdges : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void sourcesHaveNoForbiddenIncludes()
    {
        const QStringList paths = sourcePaths(
            {u"shared"_s, u"server"_s, u"agent"_s, u"cli"_s, u"console"_s}, {u"h"_s, u"cpp"_s});
        QVERIFY(paths.size() > 50);
        QStringList faults;
        for (const QString &path : paths)
            faults += forbiddenIncludes(path, sourceText(path));
        QVERIFY2(faults.isEmpty(), qPrintable(u'\n' + faults.join(u'\n')));
    }

    /// The server includes libpq's header only to read results.
    void noStatementBypassesQtSql()
    {
        const QStringList paths = sourcePaths({u"server"_s}, {u"h"_s, u"cpp"_s});
        QVERIFY(paths.size() > 50);
        const QRegularExpression sending(uR"(\bPQ(exec|send|prepare)\w*\()"_s);
        for (const QString &path : paths)
            QVERIFY2(!sourceText(path).contains(sending), qPrintable(path));
    }

    void checkerDetectsForbiddenIncludes_data()
    {
        QTest::addColumn<QString>("path");
        QTest::addColumn<QString>("layer");
        QTest::addColumn<QString>("target");
        QTest::addColumn<bool>("isForbidden");
        const auto row = [](const char *path, const char *layer, const char *target,
                            bool isForbidden) {
            QTest::addRow("%s (%s): %s", path, layer, target)
                << QString::fromLatin1(path) << QString::fromLatin1(layer)
                << QString::fromLatin1(target) << isForbidden;
        };
        const char *rule = "server/platform/common/name_rules.h";
        const char *sql = "server/platform/database/transaction.h";
        const char *http = "server/platform/http/request.h";
        row("shared/core/x.h", "core", "shared/model/y.h", true);
        row("shared/model/x.h", "model", rule, true);
        row("server/requests/x.h", "domain", sql, true);
        row("server/requests/x.cpp", "storage", "server/platform/transactions/unit_of_work.h",
            true);
        row("server/requests/x.cpp", "services", http, true);
        row("server/requests/x.cpp", "handlers", sql, true);
        row("server/requests/x.cpp", "novel", rule, true);
        row("server/platform/common/x.cpp", "domain", "server/requests/expiry.h", true);
        row("server/policies/x.cpp", "domain", "server/agents/job_state.h", true);
        row("server/audit/x.cpp", "domain", "server/agents/job_state.h", true);
        row("server/requests/x.cpp", "domain", "../platform/y.h", true);
        row("server/novel/x.cpp", "domain", "shared/core/y.h", true);
        row("agent/jobs/x.cpp", "agent", rule, true);
        row("agent/vault/x.cpp", "agent", "agent/aws/y.h", true);
        row("cli/core/x.cpp", "cli", "agent/jobs/y.h", true);
        row("cli/core/x.cpp", "cli", "cli/requests/y.h", true);
        row("cli/requests/view/x.cpp", "cli", "cli/requests/submit/y.h", true);
        row("console/pages/x.cpp", "console", "console/app/y.h", true);
        row("console/app/x.cpp", "console", rule, true);
        row("console/requests/text/x.cpp", "console", "console/requests/view/y.h", true);
        row("console/requests/submit/x.cpp", "console", "console/requests/decide/y.h", true);
        row("console/requests/x.cpp", "console", "shared/core/y.h", true);
        row("console/requests/inbox/x.cpp", "console", "console/requests/decide/y.h", false);
        row("server/requests/x.cpp", "domain", "shared/core/y.h", false);
        row("server/requests/submit/x.cpp", "services", "server/requests/expiry.h", false);
        row("server/requests/x.cpp", "handlers", http, false);
        row("server/app/x.cpp", "app", sql, false);
        row("agent/jobs/x.cpp", "agent", "agent/providers/y.h", false);
    }

    void checkerDetectsForbiddenIncludes()
    {
        QFETCH(QString, path);
        QFETCH(QString, layer);
        QFETCH(QString, target);
        QFETCH(bool, isForbidden);
        const QString text =
            u"// a comment\n  #  include  \"%1\"\nnamespace sb::%2 {\n"_s.arg(target, layer);
        QCOMPARE(!forbiddenIncludes(path, text).isEmpty(), isForbidden);
    }
};

QTEST_APPLESS_MAIN(TestIncludeEdges)
#include "tst_include_edges.moc"
