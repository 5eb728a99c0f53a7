// Filters, paths and operations of SCIM. Each input is tried as all of them.
#include "server/identity/scim/scim_group.h"
#include "server/identity/scim/scim_user.h"
#include "tests/fuzz/fuzz.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace sb::fuzz {

using namespace Qt::StringLiterals;

namespace {

void checkFilterFor(const QString &name)
{
    const QByteArray list = QJsonDocument(QJsonArray{name}).toJson(QJsonDocument::Compact);
    const QString text = u"userName eq "_s + QString::fromUtf8(list.sliced(1).chopped(1));
    if (const auto filter = domain::scimFilterFrom(text))
        require(filter->attribute == u"username" && filter->value == name && filter->id.isEmpty(),
                "a quoted name stays text");
    else
        require(name.size() > 100 || name.contains(QChar(0)), "any name can be asked for");
}

/// Providers repeat a call whose response they have missed.
void checkRepeat(const std::vector<domain::ScimOperation> &operations)
{
    if (const auto once = withOperations(domain::ScimUser{.userName = u"ada"_s}, operations)) {
        const auto twice = withOperations(*once, operations);
        require(twice && twice->active == once->active && twice->email == once->email &&
                    nameOf(*twice) == nameOf(*once),
                "a repeat leaves a user as they are");
        (void)emailOf(*once);
    }
    if (const auto once = withOperations(domain::ScimGroup{.displayName = u"ops"_s}, operations)) {
        const auto twice = withOperations(once->group, operations);
        require(twice && twice->group.displayName == once->group.displayName &&
                    twice->group.externalId == once->group.externalId,
                "a repeat leaves a group as it is");
    }
}

} // namespace

void checkInput(const QByteArray &input)
{
    const QString text = QString::fromUtf8(input);
    (void)domain::scimFilterFrom(text);
    (void)domain::scimPathFrom(text);
    checkFilterFor(text);
    const QJsonObject body = QJsonDocument::fromJson(input).object();
    checkRepeat(domain::scimOperationsFrom(body).value_or(domain::scimOperationsOf(body)));
}

} // namespace sb::fuzz
