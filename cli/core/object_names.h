// Names of the objects that other objects refer to by id, for output that people read.
#pragma once

#include "cli/core/session.h"

#include <map>

namespace sb::cli {

class ObjectNames
{
public:
    explicit ObjectNames(Session &session) : m_session(session) {}

    /// Returns the name of the object with that id. `reference` is the member that refers to it,
    /// such as `workflow_id`, or its kind, such as `workflow`. Empty if the user may not see the
    /// name, or if such objects have none.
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
    /// The caller. Undefined until it is needed.
    QJsonValue m_me = QJsonValue::Undefined;
    std::map<QString, Known> m_known;
};

} // namespace sb::cli
