// Several configuration files as one: how they are found and merged, and where each object stands.
#include "cli/config/config_source.h"
#include "cli/terminal/secret_input.h"
#include "tests/support/saved_forms.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::cli;

namespace {

QStringList errorsOf(const std::vector<ConfigFile> &files)
{
    const auto source = ConfigSource::from(files);
    QStringList lines;
    if (!source) {
        for (const ConfigFinding &error : source.error())
            lines.append(error.line());
    }
    return lines;
}

} // namespace

class TestConfigSource : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        for (const QString &name : {u"b.yaml"_s, u"a/z.JSON"_s, u"a/b/c.yml"_s, u"a/notes.md"_s,
                                    u".hidden.yaml"_s, u".git/x.yaml"_s})
            write(name, "roles: []");
    }

    /// The result is independent of the order in which the system lists a folder.
    void foldersAreReadRecursivelyInSortedOrder()
    {
        QCOMPARE(namesIn({path({})}), (QStringList{u"a/b/c.yml"_s, u"a/z.JSON"_s, u"b.yaml"_s}));
        QCOMPARE(namesIn({path(u"b.yaml"_s), path(u"a"_s)}),
                 (QStringList{u"b.yaml"_s, u"a/b/c.yml"_s, u"a/z.JSON"_s}));
        QCOMPARE(namesIn({path(u".hidden.yaml"_s)}), (QStringList{u".hidden.yaml"_s}));
    }

    void linkedOrRepeatedFilesAreReadOnce()
    {
        QVERIFY(QFile::link(path({}), path(u"a/b/up"_s)));
        QVERIFY(QFile::link(path(u"b.yaml"_s), path(u"c.yaml"_s)));
        QCOMPARE(namesIn({path({}), path(u"b.yaml"_s), path(u"a"_s)}),
                 (QStringList{u"a/b/c.yml"_s, u"a/z.JSON"_s, u"b.yaml"_s}));
    }

    /// With --prune, a file that is left out would delete its objects.
    void brokenLinkMissingPathOrEmptyFolderIsAnError()
    {
        QVERIFY(QFile::link(path(u"nowhere"_s), path(u"a/lost.yaml"_s)));
        const auto lost = readConfigFiles({path({})});
        QVERIFY(!lost);
        QVERIFY2(lost.error().message.contains(u"a/lost.yaml"_s), qPrintable(lost.error().message));
        QVERIFY(!readConfigFiles({path(u"nowhere"_s)}));
        QVERIFY(QDir().mkpath(path(u"empty/in"_s)));
        QVERIFY(!readConfigFiles({path(u"empty"_s)}));
    }

    void mergesSections()
    {
        const auto source = ConfigSource::from(
            {{u"a"_s, "roles: [{name: r}]\nworkflows: [{name: w}]"},
             {u"b"_s, "# rules\nroles:\n  - name: s\n    permissions: [x]\npolicies: []"}});
        QVERIFY(source);
        QCOMPARE(source->document().roles->size(), 2);
        QVERIFY(source->document().policies && !source->document().projects);
        const auto positionOf = [&](const QString &name, const QString &member = {}) {
            return source->positionOf(StepObject::Role, name, member).text();
        };
        QCOMPARE(positionOf(u"r"_s), u"a:1"_s);
        QCOMPARE(positionOf(u"s"_s), u"b:3"_s);
        QCOMPARE(positionOf(u"s"_s, u"/permissions/0"_s), u"b:4"_s);
        QCOMPARE(positionOf(u"s"_s, u"/description"_s), u"b:3"_s);
        QCOMPARE(positionOf(u"t"_s), QString());
    }

    void environmentsAndGrantsHaveOwnLineNumbers()
    {
        const auto source = ConfigSource::from({{u"f"_s, R"(projects:
  - name: shop
    environments:
      - name: dev
      - name: prod
grants:
  - role: r
    users:
      - a@x
      - b@x
    scope: {environment: e}
)"}});
        QVERIFY(source);
        QCOMPARE(source->positionOf(StepObject::Environment, joined(u"shop"_s, u"prod"_s)).line, 5);
        const QString grant = joined(joined(u"r"_s, u"b@x"_s), uR"({"environment":"e"})"_s);
        QCOMPARE(source->positionOf(StepObject::Grant, grant).line, 10);
    }

    void reportsBothLocationsOfADuplicateObject()
    {
        QCOMPARE(errorsOf({{u"a"_s, "roles:\n  - name: r"}, {u"b"_s, "roles: [{name: r}]"}}),
                 (QStringList{u"b:1: role “r”: This is already defined in a:2."_s}));
        QCOMPARE(errorsOf({{u"a"_s, "grants:\n  - role: r\n    users: [a@x,\n     A@X]"}}),
                 (QStringList{u"a:4: grant “r to a@x”: This is already defined in a:3."_s}));
        QCOMPARE(
            errorsOf({{u"a"_s, "projects: [{name: p, environments: [{name: e},\n{name: e}]}]"}}),
            (QStringList{u"a:2: environment “p/e”: This is already defined in a:1."_s}));
        const QByteArray mapping = "gitops_mappings: [{endpoint: e, application_name: a, selector: "
                                   "{environment: x}}]";
        QCOMPARE(errorsOf({{u"a"_s, mapping}, {u"b"_s, mapping}}).size(), 1);
    }

    void configFileIsAcceptedInCommonEncodings_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::newRow("YAML") << QByteArray("roles:\n  - name: zürich  # a comment\n"
                                            "    permissions:\n      - secret.list\n"
                                            "workflows:\n  - name: strict\n"
                                            "    request_ttl_seconds: 2d\n");
        QTest::newRow("JSON") << QByteArray("{\"roles\": [{\"name\": \"zürich\",\n"
                                            " \"permissions\": [\"secret.list\"]}],\n"
                                            " \"workflows\": [{\"name\": \"strict\",\n"
                                            "  \"request_ttl_seconds\": 172800}]}\n");
    }

    void configFileIsAcceptedInCommonEncodings()
    {
        QFETCH(QByteArray, text);
        for (const auto &[form, bytes] : test::savedForms(text)) {
            const auto source = ConfigSource::from({{u"f"_s, bytes}});
            QVERIFY2(source, form.constData());
            const QJsonObject role = source->document().roles->first().toObject();
            QCOMPARE(role.value("name"_L1).toString(), u"zürich"_s);
            QCOMPARE(role.value("permissions"_L1), QJsonArray{u"secret.list"_s});
            const QJsonObject workflow = source->document().workflows->first().toObject();
            QCOMPARE(workflow.value("request_ttl_seconds"_L1).toInt(), 172'800);
        }
    }

    void tokenFileIsAcceptedInCommonEncodings()
    {
        for (const auto &[form, bytes] : test::savedForms("sbt_0123\n")) {
            const auto token = tokenIn(core::SecretBytes::copyOf(bytes.toStdString()));
            QVERIFY2(token, form.constData());
            QCOMPARE(token->view(), std::string_view("sbt_0123"));
        }
    }

    void reportsAllErrorsWithTheirLocations()
    {
        QCOMPARE(
            errorsOf({{u"a"_s, "roles: [{name: r}]\nrolls: []"},
                      {u"b"_s, "workflows:\n  - min_approvers: two"},
                      {u"c"_s, "a: 1\n b: 2"},
                      {u"d"_s, "[]"}}),
            (QStringList{u"a:2: Unknown key “rolls”. Did you mean “roles”?"_s,
                         u"b:2: “name” is missing."_s,
                         u"b:2: “min_approvers” must be a whole number."_s,
                         u"c:2:3: This is not valid YAML: illegal map value."_s,
                         u"d: The file must contain sections, such as roles, workflows, policies, "
                         u"projects, gitops_mappings, grants, group_roles or stores."_s}));
    }

private:
    [[nodiscard]] QString path(const QString &name) const
    {
        return name.isEmpty() ? m_folder->path() : m_folder->filePath(name);
    }

    void write(const QString &name, const QByteArray &content) const
    {
        QFile file(path(name));
        QVERIFY(QDir().mkpath(QFileInfo(file).path()));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(content) == content.size());
    }

    /// Returns the names from the folder on.
    [[nodiscard]] QStringList namesIn(const QStringList &paths) const
    {
        const auto files = readConfigFiles(paths);
        if (!files)
            return {files.error().message};
        QStringList names;
        for (const ConfigFile &file : *files)
            names.append(QDir(m_folder->path()).relativeFilePath(file.name));
        return names;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

QTEST_GUILESS_MAIN(TestConfigSource)
#include "tst_config_source.moc"
