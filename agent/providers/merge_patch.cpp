#include "agent/providers/merge_patch.h"

#include "shared/codec/object_members.h"

#include <QHash>

namespace sb::agent {

using codec::ObjectMember;
using core::SecretBytes;

std::optional<SecretBytes> mergePatchFrom(const SecretBytes &before, const SecretBytes &after)
{
    const auto known = codec::membersOf(viewOf(before));
    auto wanted = codec::membersOf(viewOf(after));
    if (!known || !wanted)
        return std::nullopt;
    QHash<QString, const ObjectMember *> left;
    for (const ObjectMember &member : *known)
        left.insert(member.name, &member);
    std::vector<ObjectMember> changed;
    for (ObjectMember &member : *wanted) {
        const ObjectMember *old = left.take(member.name);
        if (old && old->json.equals(member.json))
            continue;
        const char first = member.json.view().front();
        const bool mayHoldNull = member.json.view().contains("null");
        if (first == '{' || first == 'n' || (first == '[' && mayHoldNull))
            return std::nullopt;
        changed.push_back(std::move(member));
    }
    for (const ObjectMember &member : *known) {
        if (left.contains(member.name))
            changed.push_back(
                {.name = member.name, .json = SecretBytes::copyOf(std::string_view("null"))});
    }
    return codec::objectFrom(changed);
}

} // namespace sb::agent
