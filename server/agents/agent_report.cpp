#include "server/agents/agent_report.h"

#include "server/platform/common/failure_reason.h"
#include "server/platform/common/location.h"
#include "shared/api/database_user.h"
#include "shared/api/job_payload.h"
#include "shared/api/literal_names.h"
#include "shared/api/object_json.h"
#include "shared/api/provider_types.h"

#include <QJsonObject>

namespace sb::handlers {

using namespace Qt::StringLiterals;
using codec::JsonNode;
using codec::ObjectReader;
using codec::Strictness;

namespace {

constexpr qsizetype maxStores = 200;
constexpr qsizetype maxTypeLength = 64;

QJsonObject storeFrom(ObjectReader &outer, const JsonNode &node)
{
    ObjectReader reader(node, Strictness::Lenient);
    const QString type = reader.requiredText(u"provider_type");
    const QString cluster = reader.text(u"cluster_name").value_or(QString());
    QString paused = reader.text(u"paused").value_or(QString());
    // Any unknown value is treated as "all". It could be of any length, so we don't store it as
    // sent.
    if (!paused.isEmpty() && paused != "patches"_L1)
        paused = u"all"_s;
    const QString trouble = domain::failureReason(reader.text(u"trouble").value_or(QString()));
    QString mount =
        api::hasMounts(type) ? reader.text(u"default_mount").value_or(QString()) : QString();
    if (type.size() > maxTypeLength)
        reader.fault(reader.pointerTo(u"provider_type"), u"must be at most 64 characters"_s);
    if (const QString fault = cluster.isEmpty() ? QString() : domain::validateClusterName(cluster);
        !fault.isEmpty())
        reader.fault(reader.pointerTo(u"cluster_name"), fault);
    // An agent may use a mount that isn't valid in a request, such as `team/data`. That agent must
    // stay online, so we treat its mount as unknown instead of rejecting the report.
    if (!domain::validateMountPath(mount).isEmpty())
        mount.clear();
    if (const auto read = reader.finish(); !read)
        api::passOn(outer, read);
    QJsonObject store{{u"provider_type"_s, type}};
    for (const auto &[name, text] :
         {std::pair(u"cluster_name"_s, cluster), std::pair(u"paused"_s, paused),
          std::pair(u"trouble"_s, trouble), std::pair(u"default_mount"_s, mount)}) {
        if (!text.isEmpty())
            store.insert(name, text);
    }
    return store;
}

} // namespace

std::optional<QJsonArray> storesFrom(ObjectReader &reader)
{
    const auto list = reader.array(u"stores");
    if (!list)
        return std::nullopt;
    QJsonArray stores;
    for (const JsonNode &node : list->elements())
        stores.append(storeFrom(reader, node));
    if (stores.size() > maxStores)
        reader.fault(reader.pointerTo(u"stores"), u"must have at most 200 entries"_s);
    return stores;
}

QStringList abilitiesFrom(ObjectReader &reader)
{
    QStringList known;
    const QStringList reported = reader.textList(u"abilities").value_or(QStringList());
    QStringList accepted{u"versions"_s, u"generate"_s};
    if (reported.contains(accepted[0]))
        accepted << api::deleteAbility.toString();
    // `remove`, `undo` and `orders` build on `versions` and `generate`.
    if (reported.contains(accepted[0]) && reported.contains(accepted[1]))
        accepted << u"remove"_s << u"undo"_s << u"orders"_s;
    // Jobs and warnings that check for `any_names` don't also check for `remove` and `undo`, so we
    // only accept `any_names` from an agent that has both.
    if (accepted.contains(u"undo"_s) && reported.contains(u"remove"_s) &&
        reported.contains(u"undo"_s))
        accepted << api::anyNamesAbility.toString();
    accepted << u"bases"_s << u"inspect"_s << u"discover_unnamed"_s
             << api::databaseUsersAbility.toString() << api::typesAbility.toString();
    for (const QString &ability : reported) {
        if (accepted.contains(ability) && !known.contains(ability))
            known.append(ability);
    }
    return known;
}

} // namespace sb::handlers
