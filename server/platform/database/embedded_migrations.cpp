#include "server/platform/database/embedded_migrations.h"

#include <stdexcept>

#include <QDir>
#include <QFile>
#include <QResource>

/// Keeps the linker from dropping the resources of this static library. The macro does not work
/// inside a namespace, not even an unnamed one.
static void linkMigrations()
{
    Q_INIT_RESOURCE(migrations);
}

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

QByteArray contentOf(const QString &name)
{
    QFile file(u":/sql/"_s + name);
    if (!file.open(QIODevice::ReadOnly))
        throw std::logic_error("no embedded file " + name.toStdString());
    return file.readAll();
}

} // namespace

std::vector<Migration> embeddedMigrations()
{
    linkMigrations();
    std::vector<Migration> migrations;
    const QStringList names =
        QDir(u":/sql/migrations"_s)
            .entryList({u"[0-9][0-9][0-9][0-9]_*.sql"_s}, QDir::Files, QDir::Name);
    migrations.reserve(static_cast<std::size_t>(names.size()));
    for (const QString &name : names)
        migrations.push_back({.number = name.first(4).toInt(),
                              .name = name,
                              .sql = contentOf(u"migrations/"_s + name)});
    return migrations;
}

QByteArray embeddedGrants()
{
    linkMigrations();
    return contentOf(u"grants.sql"_s);
}

} // namespace sb::storage
