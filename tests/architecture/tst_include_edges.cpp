// Allowed dependencies between folders. Link errors do not reveal the use of a header alone, so
// this test reads every #include.
#include "tests/architecture/source_tree.h"

#include <QMap>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

/// Maps each folder to the folders that its files may include from, besides itself. A name with a
/// final `/` includes all subfolders.
const QMap<QString, QStringList> &allowedEdges()
{
    static const QMap<QString, QStringList> edges{
        {u"shared/core"_s, {}},
        {u"shared/model"_s, {u"shared/core"_s, u"shared/codec"_s}},
        {u"shared/codec"_s, {u"shared/core"_s, u"shared/model"_s}},
        {u"shared/api"_s, {u"shared/core"_s, u"shared/codec"_s}},
        {u"shared/contract"_s, {u"shared/core"_s}},
        {u"shared/crypto"_s, {u"shared/core"_s}},
        {u"shared/qr"_s, {}},
        {u"shared/process"_s, {u"shared/core"_s, u"shared/codec"_s}},
        {u"shared/outbound"_s,
         {u"shared/core"_s, u"shared/codec"_s, u"shared/crypto"_s, u"shared/process"_s}},
        {u"shared/client"_s, {u"shared/"_s}},
        {u"server/domain"_s, {u"shared/"_s}},
        {u"server/crypto"_s, {u"shared/"_s}},
        {u"server/metrics"_s, {u"shared/"_s}},
        {u"server/cluster"_s, {u"shared/"_s}},
        {u"server/gitops"_s, {u"shared/"_s, u"server/domain"_s}},
        {u"server/kms"_s, {u"shared/"_s, u"server/crypto"_s, u"server/config"_s}},
        {u"server/notify"_s, {u"shared/"_s, u"server/domain"_s}},
        // The domain rules validate configured values, such as discovery targets.
        {u"server/config"_s, {u"shared/"_s, u"server/crypto"_s, u"server/domain"_s}},
        {u"server/storage"_s, {u"shared/"_s, u"server/domain"_s}},
        {u"server/services"_s,
         {u"shared/"_s, u"server/domain"_s, u"server/storage"_s, u"server/crypto"_s,
          u"server/gitops"_s}},
        {u"server/http"_s, {u"shared/"_s, u"server/domain"_s}},
        {u"server/middleware"_s,
         {u"shared/"_s, u"server/http"_s, u"server/services"_s, u"server/domain"_s,
          u"server/crypto"_s, u"server/metrics"_s}},
        {u"server/handlers"_s,
         {u"shared/"_s, u"server/services"_s, u"server/domain"_s, u"server/http"_s}},
        {u"server/openapi"_s, {u"shared/"_s, u"server/http"_s}},
        {u"server/sweepers"_s,
         {u"shared/"_s, u"server/services"_s, u"server/storage"_s, u"server/domain"_s,
          u"server/metrics"_s, u"server/notify"_s}},
        {u"server/app"_s, {u"shared/"_s, u"server/"_s}},
        {u"agent"_s, {u"shared/"_s}},
        {u"cli"_s, {u"shared/"_s}},
        {u"console"_s, {u"console/"_s, u"shared/"_s, u"cmake"_s}},
        {u"console/look"_s, {u"shared/core"_s}},
        {u"console/models"_s, {u"shared/"_s, u"console/look"_s}},
        {u"console/session"_s, {u"shared/"_s, u"console/look"_s}},
        {u"console/widgets"_s, {u"shared/"_s, u"console/look"_s, u"console/models"_s}},
        {u"console/dialogs"_s,
         {u"shared/"_s, u"console/look"_s, u"console/models"_s, u"console/session"_s,
          u"console/widgets"_s}},
        {u"console/pages"_s,
         {u"shared/"_s, u"console/look"_s, u"console/models"_s, u"console/session"_s,
          u"console/widgets"_s, u"console/dialogs"_s}},
        {u"console/records"_s,
         {u"shared/"_s, u"console/look"_s, u"console/models"_s, u"console/session"_s,
          u"console/widgets"_s, u"console/dialogs"_s, u"console/pages"_s}},
        {u"console/app"_s, {u"shared/"_s, u"console/"_s}},
    };
    return edges;
}

/// Returns the folder name used in the table above: two levels in shared, server and console, one
/// level elsewhere.
QString boxOf(const QString &path)
{
    const QStringList parts = path.split(u'/');
    static const QStringList withBoxes{u"shared"_s, u"server"_s, u"console"_s};
    const bool hasBoxes = withBoxes.contains(parts.first());
    return hasBoxes && parts.size() > 2 ? parts[0] + u'/' + parts[1] : parts.first();
}

bool isAllowed(const QString &from, const QString &to)
{
    if (from == to)
        return true;
    for (const QString &allowed : allowedEdges().value(from)) {
        if (allowed == to || (allowed.endsWith(u'/') && to.startsWith(allowed)))
            return true;
    }
    return false;
}

/// Returns the forbidden includes of one file, one per line.
QStringList errorTextsOf(const QString &path, const QString &text)
{
    static const QRegularExpression include(u"^\\s*#\\s*include\\s*\"([^\"]+)\""_s,
                                            QRegularExpression::MultilineOption);
    const QString from = boxOf(path);
    QStringList faults;
    if (!allowedEdges().contains(from))
        faults.append(u"%1: the folder %2 is not in the table of this test"_s.arg(path, from));
    auto matches = include.globalMatch(text);
    while (matches.hasNext()) {
        const QString target = matches.next().captured(1);
        // Code that moc makes has no path.
        if (target.endsWith(".moc"_L1) || target.startsWith("moc_"_L1))
            continue;
        if (!target.contains(u'/') || target.contains(".."_L1))
            faults.append(u"%1: \"%2\" is not a path from the root"_s.arg(path, target));
        else if (!isAllowed(from, boxOf(target)))
            faults.append(u"%1: %2 may not include \"%3\""_s.arg(path, from, target));
    }
    return faults;
}

} // namespace

class TestIncludeEdges : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void noEdgeIsForbidden()
    {
        const QStringList paths = sourcePaths(
            {u"shared"_s, u"server"_s, u"agent"_s, u"cli"_s, u"console"_s}, {u"h"_s, u"cpp"_s});
        QVERIFY(paths.size() > 50);
        QStringList faults;
        for (const QString &path : paths)
            faults += errorTextsOf(path, sourceText(path));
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

    void aPlantedEdgeIsFound_data()
    {
        QTest::addColumn<QString>("path");
        QTest::addColumn<QString>("line");
        QTest::addColumn<bool>("isForbidden");
        const auto row = [](const char *path, const char *line, bool isForbidden) {
            QTest::addRow("%s: %s", path, line)
                << QString::fromLatin1(path) << QString::fromLatin1(line) << isForbidden;
        };
        row("shared/core/x.h", "#include \"shared/model/y.h\"", true);
        row("shared/model/x.h", "#include \"server/domain/y.h\"", true);
        row("server/domain/x.h", "#include \"server/storage/y.h\"", true);
        row("server/storage/x.cpp", "#include \"server/services/y.h\"", true);
        row("server/services/x.cpp", "  #  include  \"server/http/y.h\"", true);
        row("server/handlers/x.cpp", "#include \"server/storage/y.h\"", true);
        row("server/handlers/x.cpp", "#include \"server/crypto/y.h\"", true);
        row("server/http/x.cpp", "#include \"server/middleware/y.h\"", true);
        row("server/middleware/x.cpp", "#include \"server/storage/y.h\"", true);
        row("agent/loop/x.cpp", "#include \"server/domain/y.h\"", true);
        row("cli/x.cpp", "#include \"agent/loop/y.h\"", true);
        row("server/domain/x.cpp", "#include \"../storage/y.h\"", true);
        row("console/pages/x.cpp", "#include \"console/app/y.h\"", true);
        row("console/widgets/x.cpp", "#include \"console/session/y.h\"", true);
        row("console/app/x.cpp", "#include \"server/domain/y.h\"", true);
        row("server/novel/x.cpp", "#include \"shared/core/y.h\"", true);
        row("server/domain/x.cpp", "#include \"shared/core/y.h\"", false);
        row("server/app/x.cpp", "#include \"server/storage/y.h\"", false);
        row("agent/loop/x.cpp", "#include \"agent/providers/y.h\"", false);
        row("server/domain/x.cpp", "#include <QString>", false);
    }

    void aPlantedEdgeIsFound()
    {
        QFETCH(QString, path);
        QFETCH(QString, line);
        QFETCH(bool, isForbidden);
        const QString text = u"// a comment\n"_s + line + u'\n';
        QCOMPARE(!errorTextsOf(path, text).isEmpty(), isForbidden);
    }
};

QTEST_APPLESS_MAIN(TestIncludeEdges)
#include "tst_include_edges.moc"
