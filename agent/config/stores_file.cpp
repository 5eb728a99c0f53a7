#include "agent/config/store_config.h"
#include "shared/codec/yaml_reader.h"
#include "shared/core/json_pointer.h"
#include "shared/core/private_file.h"
#include "shared/core/wording.h"
#include "shared/process/setting_source.h"

#include <algorithm>

#include <QJsonArray>
#include <QJsonObject>

namespace sb::agent {

using namespace Qt::StringLiterals;
using process::SettingSource;

namespace {

const QString storesFile = u"SB_STORES_FILE"_s;
constexpr qsizetype maxStores = 100;

/// One entry in the stores file. Its settings are named like the environment variables.
struct StoreEntry
{
    QString name = {};
    std::map<QString, QString> settings = {};
};

QString atLineOf(const codec::YamlFile &file, const QString &pointer, const QString &what)
{
    return u"line %1: %2"_s.arg(QString::number(codec::lineOf(file.lines, pointer)), what);
}

/// Returns a top-level key that has no effect, or a null string. Keys other than `stores` can only
/// have one through an alias.
QString strayKeyIn(const codec::YamlFile &file)
{
    for (const QString &name : file.value.toObject().keys()) {
        if (name != "stores"_L1 && !file.aliasedKeys.contains(name))
            return name;
    }
    return {};
}

/// A forgotten dash joins two entries and so repeats their keys. If it's the first of several, the
/// file isn't valid YAML.
QString withDashAdvice(const QString &message)
{
    return message.endsWith(u"“cluster_name” appears twice."_s) ||
                   message.contains("end of map not found"_L1)
               ? message + u" Start each store entry with a dash."_s
               : message;
}

core::Result<std::vector<StoreEntry>> entriesIn(const codec::YamlFile &file)
{
    const auto fault = [&](const QString &pointer, const QString &what) {
        return core::failure(core::ErrorCode::InvalidValue, atLineOf(file, pointer, what));
    };
    if (file.value["stores"_L1].isObject())
        return fault(u"/stores"_s,
                     u"“stores” must be a list. Start each store entry with a dash."_s);
    const QJsonArray list = file.value["stores"_L1].toArray();
    if (list.isEmpty() || list.size() > maxStores)
        return fault(u"/stores"_s,
                     u"The file must contain a “stores” list with 1 to 100 entries."_s);
    if (const QString stray = strayKeyIn(file); !stray.isNull())
        return fault(core::jsonPointer({}, stray),
                     u"%1 is outside the “stores” list, so it does not apply to any store. Move "
                     u"it into an entry, or remove it."_s.arg(core::quoted(stray)));
    std::vector<StoreEntry> entries;
    for (const QJsonValue &store : list) {
        const QString pointer = u"/stores/"_s + QString::number(entries.size());
        const QJsonObject members = store.toObject();
        StoreEntry entry;
        for (const QString &name : members.keys()) {
            if (!members[name].isString())
                return fault(core::jsonPointer(pointer, name),
                             u"%1 must be a string or a number."_s.arg(core::quoted(name)));
            entry.settings[name] = members[name].toString();
        }
        const auto name = entry.settings.extract(u"cluster_name"_s);
        if (!name || name.mapped().isEmpty())
            return fault(pointer, u"This store is missing a cluster_name."_s);
        entry.name = name.mapped();
        entries.push_back(std::move(entry));
    }
    return entries;
}

/// True for a variable that chooses the credentials for AWS.
bool isOfAwsLogin(const QString &name)
{
    static const QStringList beginnings{
        u"AWS_ACCESS_KEY"_s, u"AWS_SECRET_ACCESS_KEY"_s, u"AWS_SESSION_TOKEN"_s, u"AWS_PROFILE"_s,
        u"AWS_ROLE_"_s,      u"AWS_WEB_IDENTITY_"_s,     u"AWS_CONTAINER_"_s};
    return std::any_of(beginnings.begin(), beginnings.end(),
                       [&](const QString &beginning) { return name.startsWith(beginning); });
}

/// Returns the environment for one store: its own settings, plus the shared variables that aren't
/// store settings.
QProcessEnvironment environmentOf(const StoreEntry &entry, const QProcessEnvironment &shared)
{
    // If the store has its own AWS login, drop the shared one. A shared access key would take
    // precedence over the store's profile or role.
    const bool hasOwnLogin =
        std::any_of(entry.settings.begin(), entry.settings.end(), [](const auto &setting) {
            return isOfAwsLogin(setting.first) ||
                   setting.first == "AWS_SHARED_CREDENTIALS_FILE"_L1 ||
                   setting.first == "AWS_CONFIG_FILE"_L1;
        });
    QProcessEnvironment environment;
    for (const QString &name : shared.keys()) {
        if (!name.startsWith("SB_"_L1) && !(hasOwnLogin && isOfAwsLogin(name)))
            environment.insert(name, shared.value(name));
    }
    for (const auto &[name, value] : entry.settings)
        environment.insert(name, value);
    // Likewise, drop a shared credentials file. It would take precedence over the store's own
    // login, or count as a second one.
    for (const auto &[login, file] :
         {std::pair(u"SB_GCP_METADATA"_s, u"GOOGLE_APPLICATION_CREDENTIALS"_s),
          std::pair(u"SB_GCP_TOKEN_COMMAND"_s, u"GOOGLE_APPLICATION_CREDENTIALS"_s),
          std::pair(u"SB_AZURE_TOKEN_COMMAND"_s, u"AZURE_FEDERATED_TOKEN_FILE"_s)}) {
        if (entry.settings.contains(login) && !entry.settings.contains(file))
            environment.remove(file);
    }
    environment.insert(u"SB_CLUSTER_NAME"_s, entry.name);
    return environment;
}

StoreSettings storeFrom(SettingSource &settings, const StoreEntry &entry,
                        const QProcessEnvironment &shared, bool mayBePlain)
{
    SettingSource own(environmentOf(entry, shared));
    StoreSettings store;
    readStores(own, mayBePlain, store);
    const QString inStore = u"has an error in store %1. "_s.arg(core::quoted(entry.name));
    const auto fault = [&](const QString &what) {
        settings.addMalformed(storesFile, inStore + what);
    };
    for (const QString &problem : own.problems()) {
        if (own.malformed().contains(problem))
            fault(problem);
        else
            settings.addProblem(storesFile, inStore + problem);
    }
    for (const auto &[name, value] : entry.settings) {
        if (!own.hasRead(name))
            fault(u"%1 is not a valid setting for this store.%2"_s.arg(core::quoted(name),
                                                                       own.suggestionFor(name)));
    }
    if (own.problems().isEmpty() && store.types().size() != 1)
        fault(u"Specify exactly one of %1."_s.arg(core::enumeration(storeSettingNames())));
    return store;
}

} // namespace

std::vector<StoreSettings> storesFromFile(SettingSource &settings,
                                          const QProcessEnvironment &environment, bool mayBePlain)
{
    std::vector<StoreSettings> stores;
    const auto path = settings.text(storesFile);
    if (!path)
        return stores;
    // The file must be private, because a store's settings may contain secrets.
    const auto content = core::readPrivateFile(*path);
    if (!content) {
        settings.addProblem(storesFile, u"cannot be used. "_s + content.error().message);
        return stores;
    }
    const auto file = codec::readYaml(viewOf(*content), codec::YamlReading::Textual);
    const auto entries = file ? entriesIn(*file) : core::failure(file);
    if (!entries) {
        settings.addMalformed(storesFile,
                              u"cannot be used. "_s + withDashAdvice(entries.error().message));
        return stores;
    }
    for (const StoreEntry &entry : *entries)
        stores.push_back(storeFrom(settings, entry, environment, mayBePlain));
    return stores;
}

} // namespace sb::agent
