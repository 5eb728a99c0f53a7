// Resolves the IDs that objects refer to into names, for human-readable output.
#pragma once

#include "cli/core/session.h"

#include <map>

namespace sb::cli {

class ObjectNames
{
public:
    explicit ObjectNames(Session &session) : m_session(session) {}

    /// Returns the name of the object with this ID. `reference` is the member that refers to it,
    /// such as `workflow_id`, or its kind, such as `workflow`. Returns an empty string if the user
    /// may not see the name, or if this kind of object has none.
    [[nodiscard]] QString nameOf(const QString &reference, const QString &id);

private:
    struct Kind;

    /// Names of one kind of object, by id.
    struct Known
    {
        std::map<QString, QString> names = {};
        bool isFetched = false;
        bool isComplete = true;
    };

    [[nodiscard]] static const std::vector<Kind> &kinds();
    [[nodiscard]] QString nameIn(const Kind &kind, const QJsonValue &object);
    void fetch(const Kind &kind, Known &known);

    Session &m_session;
    /// The caller's account, fetched on first use and undefined until then.
    QJsonValue m_me = QJsonValue::Undefined;
    std::map<QString, Known> m_known;
};

} // namespace sb::cli
