// Fields of the request body of each route, for tests that send wrong values field by field.
#pragma once

#include <map>
#include <set>
#include <vector>

#include <QByteArray>
#include <QJsonObject>

namespace sb::test {

/// JSON type of a field. Uuid and Base64 are texts in that format, and List is a list of texts.
enum class MemberKind { Text, Uuid, Base64, Integer, Boolean, Object, List };

struct BodyMember
{
    const char *name;
    MemberKind kind = MemberKind::Text;
    bool isRequired = false;
};

struct BodyOf
{
    std::vector<BodyMember> members;
    /// Body that passes validation. Tests replace one field at a time.
    QJsonObject valid;
    /// The route ignores unknown fields. Agent routes do, and so do routes that set one part of an
    /// object.
    bool isLenient = false;
    bool mayBeEmpty = false;
};

/// Bodies by `METHOD path`, for every route that reads one.
const std::map<QByteArray, BodyOf> &bodies();
/// Routes that change data without reading a body.
const std::set<QByteArray> &bodiless();
/// Returns values that a field of that kind cannot have, except null.
std::vector<QJsonValue> wrongFor(MemberKind kind);

} // namespace sb::test
